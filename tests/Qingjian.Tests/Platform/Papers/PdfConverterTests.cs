using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Papers.Writing;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Papers;

[Trait("run", "full")]
public sealed class PdfConverterTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private PdfConverter Converter => host.Services.GetRequiredService<PdfConverter>();

    [Fact]
    public async Task LibreOffice_writes_a_PDF_for_archives_without_testing_its_graphics()
    {
        foreach (var text in new[] { "第一次启动", "第二次启动" })
            Encoding.Latin1.GetString(await ConvertGenerated(text)).ShouldContain("<pdfaid:part>2</pdfaid:part>");

        Directory.GetFiles(Converter.Profile, "GraphicsRenderTests.log", SearchOption.AllDirectories).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_conversion_that_is_cancelled_leaves_no_copy_of_the_paper()
    {
        var docx = Write("很长的文书", lines: 3000);
        var name = $"{Convert.ToHexStringLower(SHA256.HashData(docx))}.docx";
        using var cancel = new CancellationTokenSource();
        string? work = null;

        await Should.ThrowAsync<OperationCanceledException>(() => Converter.Convert([docx], CancelOnceCopied, cancel.Token));

        Directory.Exists(work.ShouldNotBeNull()).ShouldBeFalse();
        BoundFile.CountPages(await ConvertGenerated("取消之后")).ShouldBe(1);

        Task CancelOnceCopied(int _)
        {
            work = Directory.GetDirectories(Path.GetTempPath(), "qj-pdf-*").Single(folder => File.Exists(Path.Combine(folder, name)));
            return Directory.GetDirectories(work, "lu*.tmp").Length > 0 ? cancel.CancelAsync() : Task.CompletedTask;
        }
    }

    [Fact]
    public async Task A_generated_sheet_is_converted_again_only_when_the_fonts_have_changed()
    {
        var first = await ConvertGenerated("字体");
        var before = CountCached();
        (await ConvertGenerated("字体")).ShouldBe(first);
        CountCached().ShouldBe(before);

        host.Services.GetRequiredService<IOptions<FontOptions>>().Value.Faces["仿宋_GB2312"] = "Noto Sans CJK SC";
        await ConvertGenerated("字体");
        CountCached().ShouldBe(before + 1);
    }

    [Fact]
    public async Task The_catalogue_follows_a_sheet_that_grows_and_shrinks()
    {
        foreach (var (lines, pages) in new[] { (1, 1), (30, 2), (1, 1) })
        {
            BoundSheet[] sheets = [new("核对表", Write("步骤", lines), File: null) { IsGenerated = true }, new("审批表", Write("同意"), File: null)];
            var made = await host.InScope(all =>
                all.GetRequiredService<BoundFile>().Bind(sheets, firstPages => Write($"[{string.Join(',', firstPages)}]"), default)
            );
            made.Try(out var pdf, out _).ShouldBeTrue();
            using var bound = UglyToad.PdfPig.PdfDocument.Open(pdf!);
            bound.GetPage(1).Text.ShouldContain($"[1,{pages + 1}]");
            bound.GetPage(pages + 2).Text.ShouldContain("同意");
        }
    }

    [Fact]
    public async Task When_a_case_is_bound_again_only_the_sheet_of_proved_steps_is_converted()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        var first = await story.Officer.GetByteArrayAsync($"/api/cases/{story.Case}/dossier/pdf");
        var before = CountCached();
        host.Clock.Advance(TimeSpan.FromMinutes(1));

        var second = await story.Officer.GetByteArrayAsync($"/api/cases/{story.Case}/dossier/pdf");

        CountCached().ShouldBe(before + 1);
        BoundFile.CountPages(second).ShouldBe(BoundFile.CountPages(first));
    }

    private int CountCached() => Directory.GetFiles(Path.Combine(host.Services.GetRequiredService<MainDatabase>().Folder, "pdf")).Length;

    private async Task<byte[]> ConvertGenerated(string text)
    {
        (await Converter.ConvertGenerated(Write(text), default)).Try(out var pdf, out _).ShouldBeTrue();
        return pdf!;
    }

    private static byte[] Write(string text, int lines = 1) =>
        PaperWriter.Write(
            new("RECORDS", "演示局", "笔录", null, [.. Enumerable.Repeat(new Paragraph(text), lines)]),
            PaperLook.Official,
            DateTimeOffset.UnixEpoch
        );
}
