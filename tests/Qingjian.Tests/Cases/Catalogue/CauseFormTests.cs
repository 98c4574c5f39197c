using System.Text;
using Qingjian.Cases.Catalogue;
using Qingjian.Judgement;
using Qingjian.Judgement.Causes;
using Qingjian.Judgement.Rules;
using Qingjian.Matters.Handbook;
using Shouldly;
using Xunit;
using LawBook = Qingjian.Tests.Judgement.Law;

namespace Qingjian.Tests.Cases.Catalogue;

/// <summary>What the legal desk's form accepts, and what becomes of a version. The regulation of 演示省 is invented.</summary>
public sealed class CauseFormTests
{
    private static readonly DateOnly Today = new(2026, 9, 1);
    private static readonly CauseCatalogue Shipped = LawBook.Book.Causes(Today);
    private static readonly CauseTidying Tidying = new(new Statutes([]));

    private static readonly CauseBasis Provincial = new(
        CauseBasis.Local,
        "演示省河道保护条例第40条",
        [
            new()
            {
                Fine = new() { Min = 20_000, Max = 100_000 },
            },
        ]
    )
    {
        Area = "610000",
        From = new(2024, 1, 1),
        Title = "在河道内清洗罐车",
    };

    private static string Faults(CauseEntry entry) =>
        string.Concat(
            new CauseFaults(Shipped, area => area.StartsWith("61", StringComparison.Ordinal)).ListFaults(Tidying.Tidy(entry)).Select(fault => fault.Says)
        );

    private static CauseEntry Own(params CauseBasis[] bases) => new("L001", "在河道内清洗罐车", "water", bases);

    private static CauseDraft Version(CauseEntry entry, CauseEntry? shipped, int number = 1) =>
        new()
        {
            Id = "d",
            Code = entry.Code,
            Number = number,
            Name = entry.Name,
            Text = CauseVersions.Write(entry),
            ShippedText = shipped is null ? null : CauseVersions.Write(shipped),
            DraftedBy = "p",
            DraftedByName = "罗法",
        };

    // The catalogue of a release that ships one cause, with the bureau's versions of it.
    private static CauseCatalogue Released(CauseEntry shipped, params CauseDraft[] versions)
    {
        var release = Text(Version(shipped, null)).Replace("own-cause-", "causes-", StringComparison.Ordinal);
        var (book, faults) = Rulebook.Load([
            new LawFile("causes/a.json", Encoding.UTF8.GetBytes(release)),
            .. versions.Select(each => new LawFile(CauseDraft.PathOf(each.Code, each.Number), Encoding.UTF8.GetBytes(Text(each)))),
        ]);
        faults.ShouldBeEmpty();
        return book.Causes(Today);

        static string Text(CauseDraft version) => CauseVersions.WriteLawFile(version, "演示市生态环境局", "何静", Today);
    }

    private static CauseEntry Fined(CauseEntry entry, decimal max) =>
        entry with
        {
            Bases = [.. entry.Bases.Select(basis => basis with { Tiers = [new() { Fine = new() { Max = max } }] })],
        };

    [Fact]
    public void Every_shipped_cause_passes_the_form_and_comes_out_of_it_unchanged()
    {
        var entries = Shipped.All.Select(row => row.Entry).DistinctBy(entry => entry.Code).ToList();
        entries.Count.ShouldBeGreaterThan(300);
        entries.Select(entry => (entry.Code, Says: Faults(entry))).Where(each => each.Says.Length > 0).ShouldBeEmpty();
        entries
            .Where(entry => !CauseVersions.AreEqual(entry, Tidying.Tidy(CauseVersions.Read(CauseVersions.Write(entry))!)))
            .Select(each => each.Code)
            .ShouldBeEmpty();
    }

    [Fact]
    public void Each_slip_is_named_in_Chinese()
    {
        Faults(Own(Provincial)).ShouldBeEmpty();
        (CauseBasis Basis, string Says)[] slips =
        [
            (Provincial with { Penalty = "省条例" }, "无法识别条款“省条例”"),
            (Provincial with { From = null }, "请填写施行日期"),
            (Provincial with { Until = new(2023, 1, 1) }, "最后一日不能早于施行日期"),
            (Provincial with { Area = "440000" }, "适用区域"),
            (Provincial with { Regime = "code" }, "施行日期不能更早"),
            (Provincial with { Regime = "other" }, "法规的种类"),
            (Provincial with { Until = new(2025, 1, 1), Successor = "V999" }, "不在案由库中"),
            (Provincial with { Tiers = [] }, "至少须有一个档次"),
            (Provincial with { Tiers = [new()] }, "第一档：请填写罚款幅度"),
            (
                Provincial with
                {
                    Tiers =
                    [
                        new()
                        {
                            Fine = new() { Min = 9, Max = 1 },
                        },
                    ],
                },
                "最低额高于最高额"
            ),
            (
                Provincial with
                {
                    Tiers =
                    [
                        new()
                        {
                            Fine = new() { Max = 3, Basis = "times_of" },
                        },
                    ],
                },
                "计算基数"
            ),
            (Provincial with { Tiers = [new() { Further = [new(["拘留"], Ordered.May)] }] }, "从列出的种类中选择"),
            (Provincial with { Tiers = [Provincial.Tiers[0], Provincial.Tiers[0]] }, "第二档：如有多个档次"),
        ];
        foreach (var (basis, says) in slips)
            Faults(Own(basis)).ShouldContain(says);
        Faults(Own(Provincial with { Item = "a" }, Provincial with { Item = "a" })).ShouldContain("同一情形有两条依据");
        Faults(Own(Provincial) with { Name = Shipped.FindEntry("V003")!.Name }).ShouldContain("已有同名的案由（V003）");
    }

    [Fact]
    public void A_citation_is_taken_as_lawyers_write_it_and_new_parts_get_their_keys()
    {
        var serious = Provincial.Tiers[0] with { If = Aggravation.Serious };
        var typed = Provincial with { Penalty = " 《演示省河道保护条例》第四十条第（二）项", Tiers = [Provincial.Tiers[0], serious, serious] };
        var tidy = Tidying.Tidy(Own(typed, typed));
        tidy.Bases.Select(basis => basis.Key()).ShouldBe(["local", "local/own"]);
        tidy.Bases[0].Penalty.ShouldBe("演示省河道保护条例第40条第2项");
        tidy.Bases[0].Tiers.Select(tier => tier.Id).ShouldBe([null, "serious", "serious-2"]);
    }

    [Fact]
    public void Added_words_and_bases_let_a_later_release_through_and_a_correction_is_told_of_it()
    {
        var first = Shipped.FindEntry("V260")!;
        var later = Fined(first, 7);
        var added = Version(first with { Words = [.. first.Words.Skip(1), "楼下开厂"], Bases = [.. first.Bases, Provincial] }, first);
        var now = Released(later, added).FindEntry("V260")!;
        now.Bases.Select(basis => basis.Tiers[0].Fine!.Max).ShouldBe([7m, 7m, 100_000m]);
        now.Words.ShouldBe([.. first.Words.Skip(1), "楼下开厂"]);
        CauseVersions.ListReleaseChanges(added, later).ShouldBeEmpty();
        CauseVersions.AreEqual(CauseVersions.RestoreVersion(added, later), now).ShouldBeTrue();

        var corrected = Version(Fined(first, 9), first, 2);
        Released(later, added, corrected).ListRows("V260").Select(row => row.FineMax).ShouldBe([9m, 9m]);
        CauseVersions.ListReleaseChanges(corrected, first with { Words = ["新词"] }).ShouldBeEmpty();
        CauseVersions.ListReleaseChanges(corrected, later).ShouldContain(change => change.What == "罚款" && change.After == "应当处7元以下");

        var back = Released(later, added, corrected, Version(later, later, 3));
        back.FindEntry("V260").ShouldBeSameAs(back.FindShipped("V260"));
    }

    [Fact]
    public void A_local_regulation_holds_in_its_area_only()
    {
        var catalogue = Released(Shipped.FindEntry("V260")!, Version(Own(Provincial with { Area = "611000" }), null));
        foreach (var division in new[] { "", "61", "610000", "6110", "611002", "611002001" })
            catalogue.ForDivision(division).Suggest("河道内清洗罐车", "", Today).ShouldContain("L001", division);
        catalogue.ForDivision("610102").FindEntry("L001").ShouldBeNull();
        catalogue.ForDivision("610102").FindEntry("V260").ShouldNotBeNull();
    }

    [Theory]
    [InlineData("处二万元以上二十万元以下的罚款", "2万元以上20万元以下", Ordered.Shall, "")]
    [InlineData("情节严重的，并处十万元以上五十万元以下的罚款", "10万元以上50万元以下", Ordered.Shall, "情节严重")]
    [InlineData("逾期不改正的，可以处五千元以下罚款", "5000元以下", Ordered.May, "逾期不改正")]
    [InlineData("并处违法所得一倍以上三倍以下的罚款", "违法所得1倍以上3倍以下", Ordered.Shall, "")]
    [InlineData("处建设项目总投资额百分之一以上百分之五以下的罚款", "建设项目总投资额1%以上5%以下", Ordered.Shall, "")]
    [InlineData("处每台五千元的罚款", "每台5000元", Ordered.Shall, "")]
    public void Selected_words_give_a_range(string words, string range, Ordered order, string when)
    {
        var read = ReadSelection.ParseSelection(words);
        (read.Fine!.InWords(), read.Fine.Order, read.When ?? "").ShouldBe((range, order, when));
    }

    [Fact]
    public void Selected_words_give_further_penalties_and_never_one_range_out_of_two()
    {
        ReadSelection.ParseSelection("处一万元以上五万元以下罚款；情节严重的，处五万元以上十万元以下罚款").Fine.ShouldBeNull();
        ReadSelection.ParseSelection("没收违法所得").Further.Single().InWords().ShouldBe("应当没收违法所得");
        ReadSelection
            .ParseSelection("情节严重的，报经有批准权的人民政府批准，可以责令停业、关闭")
            .Further.Single()
            .InWords()
            .ShouldBe("情节严重：可以责令停业、关闭（报政府批准）");
        ReadSelection.ParseSelection("对法定代表人、直接负责的主管人员，处十万元以上一百万元以下的罚款").Who.ShouldBe("法定代表人、直接负责的主管人员");
    }
}
