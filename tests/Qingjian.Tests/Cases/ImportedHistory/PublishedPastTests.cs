using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.ImportedHistory;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.ImportedHistory;

/// <summary>Decisions and complaints as bureaux have published them, and the step of the opening guide. The files lie beside the repository.</summary>
[Trait("run", "full")]
public sealed class PublishedPastTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private static string Folder => Path.Combine(HostFixture.Repository, "..", "shared", "reference-data");

    private sealed class PublishedFactAttribute : FactAttribute
    {
        public PublishedFactAttribute() => Skip = Directory.Exists(Folder) ? null : "../shared/reference-data is not there.";
    }

    [Fact]
    public async Task The_guide_counts_the_kinds_and_asks_for_inspections_until_some_are_in()
    {
        var past = await PastStory.Begin(host);
        var before = await Step();
        before.Lacks.Select(lack => lack.Path).ShouldContain("/past/import?kind=past-inspections");
        before.Lacks.ShouldAllBe(lack => lack.Stops == null);
        await past.Import("past-inspections", $"检查对象,检查日期\n{past.Firm},2026-03-02");
        var after = await Step();
        (after.Ready, after.Of, after.Lacks.Count).ShouldBe((before.Ready + 1, 5, before.Lacks.Count - 1));
        after.Summary.ShouldContain("检查记录 1 条");
    }

    [PublishedFact]
    public async Task Published_decisions_come_in_with_or_without_a_known_cause_but_for_one_with_a_wrong_code()
    {
        var rows = Published("penalty_decisions.csv")
            .Where(row => row["doc_type"].EndsWith("处罚决定书", StringComparison.Ordinal) && row["doc_no"].Length > 0)
            .ToList();
        var past = await PastStory.Begin(host);
        // The file has no day of the decision, so the test gives one in the year of the number.
        var lines = rows.Select(row =>
            Line(
                row["doc_no"],
                row["party"],
                row["uscc"],
                row["violation_fact"],
                row["amount_yuan"],
                $"{Qingjian.Cases.Discretion.SimilarCases.DecisionNumber.Read(row["doc_no"])?.Year}-11-01"
            )
        );
        var batch = await past.Check("old-decisions", string.Join('\n', lines.Prepend("文号,当事人,统一社会信用代码,违法事实,罚款金额（元）,决定日期")));
        Lists.Faults(batch).ShouldHaveSingleItem().ShouldContain("校验码");
        await past.Lead.TakeIn(batch);
        (await past.Counted("decisions", "count", "2010-01-01")).ShouldBe(rows.Count - 1);
    }

    [PublishedFact]
    public async Task Published_complaints_come_in_closed_unless_only_their_month_is_known()
    {
        var rows = Published("complaints_sample.csv");
        var past = await PastStory.Begin(host);
        var lines = rows.Select(row =>
            Line(row["channel"], row["received"], row["case_no"], row["content"], row["element"], row["finding"], row["true"], row["handling"])
        );
        var batch = await past.Check(
            "past-complaints",
            string.Join('\n', lines.Prepend("渠道,收到日期,编号,举报内容,污染类型,调查核实情况,是否属实,处理情况"))
        );
        Lists.Faults(batch).ShouldAllBe(fault => fault.Contains("收到日期："));
        (await past.Lead.TakeIn(batch)).GetProperty("taken").GetInt32().ShouldBe(rows.Count(row => row["received"].Length == 10));
        (await past.Lead.Box("urged")).ShouldNotContain((await past.Lead.Read("/api/complaints")).Each("items", "id").First());
    }

    private static string Line(params string[] cells) => string.Join(',', cells.Select(cell => $"\"{cell.Replace("\"", "\"\"", StringComparison.Ordinal)}\""));

    private static List<Dictionary<string, string>> Published(string name)
    {
        using var file = File.OpenRead(Path.Combine(Folder, name));
        SheetReader.Read(file).Try(out var rows, out _).ShouldBeTrue();
        return [.. rows!.Skip(1).Select(row => rows![0].Cells.Index().ToDictionary(head => head.Item, head => row.Cells.ElementAtOrDefault(head.Index) ?? ""))];
    }

    private Task<OpeningPart> Step() => host.InScope(async all => (await all.GetServices<IOpeningSource>().OfType<PastOpening>().Single().Read(default))[0]);
}
