using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Discretion.Tables;

internal enum OwnTableState
{
    [Label("待法制确认", Tone.Near)]
    Drafted,

    [Label("已确认", Tone.Good)]
    Confirmed,

    [Label("已停用", Tone.Paused)]
    Retired,

    [Label("未采用", Tone.Paused)]
    Dropped,
}

/// <summary>One version of a discretion table that a bureau loaded, or one item of its list of leniency. Its content never changes: a change is a further
/// one with a later first day. Its days and tiers can be corrected, and are then confirmed anew.</summary>
internal sealed class OwnTable : IStateful<OwnTableState>, IShared
{
    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>The areas below, once it is confirmed: their cases are weighed by it.</summary>
    public string Guests { get; set; } = "";

    /// <summary>Name of the division.</summary>
    public required string Area { get; init; }
    public required string Title { get; init; }
    public required string Issuer { get; init; }
    public required string Document { get; init; }

    /// <summary>V-codes with 、 between them; empty for all causes.</summary>
    public required string Causes { get; set; }

    /// <summary>Keys of the tiers for which alone it holds (<see cref="TierChoice.Key"/>), with 、 between them; empty where it goes by its causes.</summary>
    public string Tiers { get; set; } = "";

    /// <summary>The same in words.</summary>
    public string Applies { get; set; } = "";

    /// <summary>The articles that a province's sheet cites; empty for a table from the template.</summary>
    public string Cited { get; init; } = "";

    /// <summary>It is an item of a list of leniency.</summary>
    public bool IsItem { get; init; }
    public bool ExampleOnly { get; init; }

    /// <summary>From which its issuer put it in force.</summary>
    public DateOnly FirstDay { get; set; }
    public DateOnly? LastDay { get; set; }

    /// <summary>The table as a law file; an assessment names it by the digest of this text.</summary>
    public required string Content { get; init; }

    /// <summary>The workbook as it was uploaded; empty for what was pasted.</summary>
    public required string FileId { get; init; }
    public required string ImportedBy { get; init; }
    public required string ImportedByName { get; init; }
    public DateTimeOffset ImportedAt { get; init; }

    /// <summary>Who last corrected its days or tiers.</summary>
    public string? AmendedBy { get; set; }
    public OwnTableState State { get; set; }
    public long Version { get; set; }

    /// <summary>The table of a law file's text.</summary>
    public static Outcome<DiscretionTable> Read(string content) => DiscretionTable.Read(new LawFile("discretion/own.json", Encoding.UTF8.GetBytes(content)));

    /// <exception cref="InvalidDataException">The stored text was changed from outside.</exception>
    public DiscretionTable Read() =>
        Read(Content).Try(out var table, out var why) ? table with { Rule = Dated(table.Rule) } : throw new InvalidDataException(why.Message);

    /// <summary>The list that holds the one item.</summary>
    /// <exception cref="InvalidDataException">The stored text was changed from outside.</exception>
    public LeniencyList ReadItem() =>
        LeniencyList.Read(new LawFile("leniency/own.json", Encoding.UTF8.GetBytes(Content))).Try(out var list, out var why)
            ? list with
            {
                Rule = Dated(list.Rule),
            }
            : throw new InvalidDataException(why.Message);

    public bool HoldsOn(DateOnly day) => FirstDay <= day && !(day > LastDay);

    public string[] TierKeys() => Tiers.Split('、', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>From now on it holds for these tiers alone.</summary>
    public void Bind(IReadOnlyList<TierChoice> tiers)
    {
        Tiers = string.Join('、', tiers.Select(tier => tier.Key));
        Causes = string.Join('、', tiers.Select(tier => tier.Basis.Code).Distinct());
        Applies = string.Join('；', tiers.Select(tier => tier.Said));
    }

    /// <summary>A province's sheet for which the catalogue had no tier: it holds for nothing.</summary>
    public bool Unmatched() => Cited.Length > 0 && Tiers.Length == 0;

    /// <summary>The confirmed ones of a division and of those above it. The place of the act decides, whoever asks.</summary>
    public static IQueryable<OwnTable> Around(MattersDb db, string division)
    {
        var around = Enumerable.Range(0, 4).Select(levels => division.PadRight(6, '0')[..(2 * levels)].PadRight(6, '0')).ToList();
        return db.Set<OwnTable>().AsNoTracking().IgnoreQueryFilters().Where(each => around.Contains(each.Division) && each.State == OwnTableState.Confirmed);
    }

    private Rule Dated(Rule rule) => rule with { InForceFrom = FirstDay, InForceUntil = LastDay };

    public InboxSummary DescribeForInbox() =>
        new(
            "discretion-table",
            "裁量表",
            Title,
            ImportedByName,
            State.InChinese(),
            $"/discretion-tables/{Id}",
            State == OwnTableState.Drafted ? [new InboxEntry("核对原文并确认", ImportedAt) { Permission = Permission.ConfirmRules, Except = [AmendedBy ?? ImportedBy] }] : []
        );
}
