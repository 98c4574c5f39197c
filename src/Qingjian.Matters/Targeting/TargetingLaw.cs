using Qingjian.Matters.Contract;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Matters.Targeting;

/// <summary>The versions of <c>law/targeting</c>.</summary>
internal sealed class TargetingLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<TargetingRule> rules = new(storage.Value, "targeting");

    public TargetingRule On(DateOnly day) => rules.On(day).Body;
}
