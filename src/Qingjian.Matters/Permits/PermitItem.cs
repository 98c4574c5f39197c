namespace Qingjian.Matters.Permits;

/// <summary>Something about a source's permit on which notes are made.</summary>
/// <param name="Subject">Distinguishes the item from the source's other items.</param>
internal abstract record PermitItem(SourceEnterprise Firm, string Subject)
{
    public string Id => $"{Firm.Id}~{Subject}";

    /// <summary>The facts on which an answer rests. When they change, the item is open again.</summary>
    public virtual string Basis => "";

    /// <summary>The sources of some items.</summary>
    public static SourceSelection FirmsOf(IEnumerable<string?> ids) => new([.. ids.OfType<string>().Select(id => id.Split('~')[0]).Distinct()]);
}

/// <summary>A doubt that an officer settles, puts to the enterprise, or makes a clue.</summary>
internal abstract record PermitQuestion(SourceEnterprise Firm, string Subject) : PermitItem(Firm, Subject)
{
    /// <summary>What is known, without a legal conclusion.</summary>
    public abstract string Facts { get; }

    /// <summary>What the enterprise is asked for.</summary>
    public abstract string Request { get; }

    public virtual string Element => "other";
}

/// <summary>The result of an action on several items. Those that no longer allow it are skipped.</summary>
internal sealed record PermitTally(int Done, int Skipped)
{
    private const int MaxItems = 1000;

    public static Refusal NothingToDo =>
        Refusal.Of("permit-nothing", "所选事项已办理，或时间未到（未开始的不提醒，报告期未结束的不能记为完成，期限未过的不能记为逾期），请刷新后查看其状态。");

    public static Refusal? CheckSelection(IReadOnlyList<string> ids) =>
        ids.Count is 0 or > MaxItems ? Refusal.Of("permit-choose", $"请选择1至{MaxItems}项。") : null;
}
