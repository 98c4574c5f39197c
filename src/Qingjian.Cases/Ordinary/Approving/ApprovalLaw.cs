using Qingjian.Platform.Core.Law;

namespace Qingjian.Cases.Ordinary.Approving;

/// <summary>One item that a reviewer or approver has to check.</summary>
/// <param name="Name">The item's short name, unique within its step.</param>
/// <param name="Text">The requirement that must be met.</param>
/// <param name="Article">The provision that requires it, e.g. 行政强制法第23条.</param>
/// <param name="Materials">The parts of the case file that are shown beside the item.</param>
internal sealed record ApprovalItem(string Name, string Text, string Article, IReadOnlyList<FileMaterial> Materials);

/// <summary>One review or approval.</summary>
/// <param name="Acts">The actions that approve, named as in the audit log, e.g. <c>seizure.approve</c>: every item must be ticked and hold.</param>
/// <param name="Refusals">The actions that refuse: items may fail or stay unticked.</param>
/// <param name="Items">In the order in which they are looked at.</param>
/// <param name="Paper">Code of the form of approval that prints the ticks; null where there is none.</param>
internal sealed record ApprovalStep(IReadOnlyList<string> Acts, IReadOnlyList<string> Refusals, IReadOnlyList<ApprovalItem> Items, string? Paper = null)
{
    /// <summary>Advice on what to do if an item fails; a sentence without its full stop.</summary>
    public string Otherwise { get; init; } = "请作出不同意的决定，或者待补正后再办理";

    public bool HasAction(string act) => Acts.Contains(act) || Refusals.Contains(act);
}

/// <summary>What <c>law/approval-items</c> says, by the day of the review.</summary>
internal sealed class ApprovalLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<Body> table = new(storage.Value, "approval-items");

    public IReadOnlyList<ApprovalStep> On(DateOnly day) => table.On(day).Body.Steps;

    /// <summary>The approval step of an action; without items where the law of that day has none for it.</summary>
    public ApprovalStep FindStep(string act, DateOnly day) => On(day).FirstOrDefault(step => step.HasAction(act)) ?? new([], [], []);

    /// <summary>The names of the items in an action's approval step.</summary>
    public IReadOnlyList<string> ListItemNames(string act, DateOnly day) => [.. FindStep(act, day).Items.Select(item => item.Name)];

    private sealed record Body(IReadOnlyList<ApprovalStep> Steps);
}
