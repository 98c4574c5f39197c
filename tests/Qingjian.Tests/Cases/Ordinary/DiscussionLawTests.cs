using Microsoft.Extensions.Options;
using Qingjian.Cases.Contract;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Judgement;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;
using Case = Qingjian.Cases.Ordinary.Case;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>Which penalties the heads discuss: those of 办法30 art 52, from 500,000 yuan on, and those of the bureau's own rule.</summary>
public sealed class DiscussionLawTests
{
    private static readonly Heads Heads = new(Options.Create(new StorageOptions()));

    private static DiscussionLaw Under(DiscussionFrom from) =>
        new(
            Heads,
            new(Law.Book),
            Options.Create(
                new DiscussionOptions
                {
                    From = from,
                    Person = 10_000,
                    Organisation = 600_000,
                }
            )
        );

    private static Case CaseOf(bool person)
    {
        var caseFile = CaseStateMachineTests.In(CaseState.Investigating);
        caseFile.Party = new(person ? PartyKind.Person : PartyKind.Organisation, "某", null, null, "", null);
        return caseFile;
    }

    [Theory]
    [InlineData(499_999, null, "通报批评", false)]
    [InlineData(500_000, null, "通报批评", true)]
    [InlineData(300_000, 199_999, "没收违法所得", false)]
    [InlineData(300_000, 200_000, "没收违法所得", true)]
    [InlineData(null, null, "没收违法所得", true)]
    [InlineData(null, null, "没收非法财物", true)]
    [InlineData(null, null, "吊销许可证件", true)]
    [InlineData(null, null, "通报批评", false)]
    public void Fine_and_gains_count_together_and_an_unknown_value_may_be_large(int? fine, int? gains, string kind, bool discussed)
    {
        var need = Under(DiscussionFrom.Law)
            .DetermineForNotice(CaseOf(person: true), new(false, Money.Of(fine), [kind]) { Confiscated = Money.Of(gains) }, Law.Day);
        (need.Why is not null, need.OwnRule).ShouldBe((discussed, false));
    }

    [Theory]
    [InlineData(DiscussionFrom.Law, true, 500_000, false)]
    [InlineData(DiscussionFrom.Amounts, true, 10_000, true)]
    [InlineData(DiscussionFrom.Amounts, false, 500_000, false)]
    [InlineData(DiscussionFrom.Hearing, true, 5_000, true)]
    [InlineData(DiscussionFrom.Hearing, false, 200_000, true)]
    public void A_bureau_may_lower_the_threshold_but_not_raise_it(DiscussionFrom from, bool person, int threshold, bool own)
    {
        var (law, caseFile) = (Under(from), CaseOf(person));
        law.GetThreshold(caseFile, Law.Day).ShouldBe((threshold, own));
        law.DetermineForNotice(caseFile, new(false, threshold - 1, []), Law.Day).Why.ShouldBeNull();
        var need = law.DetermineForNotice(caseFile, new(false, threshold, []), Law.Day);
        (need.Why is not null, need.OwnRule).ShouldBe((true, own));
    }

    [Fact]
    public void What_a_government_has_to_approve_is_discussed_first()
    {
        var penalty = new Penalty(false, 1, []) { Referred = [new("报请人民政府批准责令关闭", "", null)] };
        Under(DiscussionFrom.Hearing).DetermineForNotice(CaseOf(person: false), penalty, Law.Day).OnlyReferred.ShouldBeTrue();
    }

    [Theory]
    [InlineData(false, false, 1, null)]
    [InlineData(true, false, 1, "案情复杂")]
    [InlineData(false, true, 10_000, "涉及重大公共利益")]
    [InlineData(true, false, 500_000, "罚款 500,000.00 元，达到 500,000.00 元")]
    public void A_complex_case_or_a_public_interest_is_discussed_by_law_whatever_the_fine(bool complex, bool publicInterest, int fine, string? why)
    {
        var (caseFile, penalty) = (CaseOf(person: true), new Penalty(false, fine, []));
        caseFile.Report = new("", "", penalty, complex, publicInterest, "", "", default);
        Under(DiscussionFrom.Amounts).DetermineNeed(caseFile, penalty, Law.Day).ShouldBe(new(why));
    }
}
