using Qingjian.Matters.Contract;
using Qingjian.Platform.Law;

namespace Qingjian.Matters.Targeting;

/// <summary>The versions of <c>law/targeting</c>.</summary>
internal sealed class TargetingLaw(IOptions<HouseOptions> house)
{
    private readonly LawTable<TargetingRule> rules = new(house.Value, "targeting");

    public TargetingRule On(DateOnly day) => rules.On(day).Body;
}
