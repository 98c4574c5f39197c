using Qingjian.Platform.Core.Law;

namespace Qingjian.Matters.Duties;

/// <summary>Published lists that a bureau can take over, as <c>law/responsibility-lists</c> has them.</summary>
internal sealed class DutyLists(IOptions<StorageOptions> storage)
{
    private readonly LawTable<DutyListTable> lists = new(storage.Value, "responsibility-lists");

    public IReadOnlyList<DutyList> On(DateOnly day) => lists.On(day).Body.Lists;
}

internal sealed record DutyListTable(IReadOnlyList<DutyList> Lists);

internal sealed record DutyList(string Code, string Name, IReadOnlyList<DutyLine> Items);

/// <param name="Lead">牵头单位.</param>
/// <param name="Support">配合单位.</param>
internal sealed record DutyLine(string Goal, string Task, string Summary, string Lead, string Support);
