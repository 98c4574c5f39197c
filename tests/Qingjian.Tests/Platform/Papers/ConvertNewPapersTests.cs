using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Papers;

[Trait("run", "full")]
public sealed class ConvertNewPapersTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task The_papers_of_the_last_day_are_converted_in_advance_and_kept_encrypted_for_half_a_year()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        var old = await Issue(story);
        story.Day(10, 30);
        var fresh = await Issue(story);

        var converter = host.Services.GetRequiredService<PdfConverter>();
        await RunJob();
        (converter.IsCached(old.DocxSha256), converter.IsCached(fresh.DocxSha256)).ShouldBe((false, true));

        var folder = host.Services.GetRequiredService<MainDatabase>().Folder;
        (await File.ReadAllTextAsync(Path.Combine(folder, "pdf", $"{fresh.DocxSha256}.pdf"))).ShouldNotContain("%PDF");
        var file = await host.InScope(all => all.GetRequiredService<PlatformDb>().Set<PaperFile>().SingleAsync(each => each.PaperId == fresh.Id));
        (await converter.Convert(file.Docx, fresh.DocxSha256, default)).Try(out var pdf, out _).ShouldBeTrue();
        BoundFile.CountPages(pdf!).ShouldBe(1);

        foreach (var (days, kept) in new[] { (182, true), (2, false) })
        {
            host.Clock.Advance(TimeSpan.FromDays(days));
            var later = await Issue(story);
            await RunJob();
            (converter.IsCached(fresh.DocxSha256), converter.IsCached(later.DocxSha256)).ShouldBe((kept, true));
        }
    }

    private Task<bool> RunJob() =>
        host.InScope(async all =>
        {
            await all.GetRequiredService<ConvertNewPapers>().Run(default);
            return true;
        });

    private Task<Paper> Issue(CaseStory story) =>
        host.InScope(async all =>
        {
            var (db, audit) = (all.GetRequiredService<PlatformDb>(), new AuditRecord("test.issue", "case", story.Case, "制作"));
            var draft = new PaperDraft("DOC15", "611000", head => [Passages.Body("责令停止超标排放。"), head.Sign]);
            var (paper, _) = await all.GetRequiredService<PaperIssuer>().Issue(db, draft, audit, default);
            await db.Commit(audit, default);
            return paper;
        });
}
