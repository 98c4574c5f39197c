using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement;
using Qingjian.Judgement.Rules;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>A running case whose basis was chosen from the catalogue as it was before it had the amendments.</summary>
public sealed class SupersededBasisTests
{
    private static readonly DateOnly Today = new(2027, 1, 5);
    private static readonly CaseLaw Earlier = new(
        Rulebook.Load(LawFolder.Read(LawFolder.Shipped).Where(file => !file.Path.StartsWith("causes/amendments/", StringComparison.Ordinal))).Book
    );
    private static readonly CaseLaw Present = new(Qingjian.Tests.Judgement.Law.Book);

    [Theory]
    [InlineData("V100", 15, true)]
    [InlineData("V101", 15, true)]
    [InlineData("V108", 15, true)]
    [InlineData("V365", 15, true)]
    [InlineData("V108", 14, false)]
    [InlineData("V365", 14, false)]
    [InlineData("V003", 15, false)]
    public void Has_to_be_chosen_again_where_the_wording_did_not_hold_for_the_act(string code, int dayOfAugust, bool again)
    {
        var day = new DateOnly(2026, 8, dayOfAugust);
        Violation ChosenUnder(CaseLaw law)
        {
            var all = law.ListCandidates(code, day, Today);
            return new(1, code, "", "", "", day, day, day, HarmDone.None) { Law = new(all.First(each => each.InForceOnActDay), all, "", "", default) };
        }
        Present.IsSuperseded(ChosenUnder(Earlier), Today).ShouldBe(again);
        Present.IsSuperseded(ChosenUnder(Present), Today).ShouldBeFalse();
    }
}
