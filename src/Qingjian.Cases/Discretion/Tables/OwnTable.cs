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

/// <summary>One version of a discretion table that a bureau imported, or one item of its leniency list. The content never changes: a revision is a new row with
/// a later first day. The dates and tiers can be corrected, and must then be confirmed again.</summary>
internal sealed class OwnTable : IStateful<OwnTableState>, IShared
{
    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>The subordinate divisions, set on confirmation. The table applies to their cases too.</summary>
    public string Guests { get; set; } = "";

    /// <summary>Name of the division.</summary>
    public required string Area { get; init; }
    public required string Title { get; init; }
    public required string Issuer { get; init; }
    public required string Document { get; init; }

    /// <summary>V-codes with 、 between them; empty for all causes.</summary>
    public required string Causes { get; set; }

    /// <summary>Keys of the only tiers to which the table applies (<see cref="TierChoice.Key"/>), separated by 、; empty if its causes decide where it
    /// applies.</summary>
    public string Tiers { get; set; } = "";

    /// <summary>The tiers to which the table applies, in words.</summary>
    public string Applies { get; set; } = "";

    /// <summary>The articles that a province's sheet cites; empty for a table from the template.</summary>
    public string Cited { get; init; } = "";

    /// <summary>Whether the row is an item of a leniency list rather than a table.</summary>
    public bool IsItem { get; init; }
    public bool ExampleOnly { get; init; }

    /// <summary>The day on which the issuer put the table in force.</summary>
    public DateOnly FirstDay { get; set; }
    public DateOnly? LastDay { get; set; }

    /// <summary>The table as a law file; an assessment names it by the digest of this text.</summary>
    public required string Content { get; init; }

    /// <summary>Id of the uploaded workbook; empty for pasted content.</summary>
    public required string FileId { get; init; }
    public required string ImportedBy { get; init; }
    public required string ImportedByName { get; init; }
    public DateTimeOffset ImportedAt { get; init; }

    /// <summary>Who last corrected its days or tiers.</summary>
    public string? AmendedBy { get; set; }
    public OwnTableState State { get; set; }
    public long Version { get; set; }

    /// <summary>Parses the text of a law file as a discretion table.</summary>
    public static Outcome<DiscretionTable> Read(string content) => DiscretionTable.Read(new LawFile("discretion/own.json", Encoding.UTF8.GetBytes(content)));

    /// <exception cref="InvalidDataException">The stored text was changed from outside.</exception>
    public DiscretionTable Read() =>
        Read(Content).Try(out var table, out var why) ? table with { Rule = ApplyDates(table.Rule) } : throw new InvalidDataException(why.Message);

    /// <summary>Parses the content as a leniency list with this single item.</summary>
    /// <exception cref="InvalidDataException">The stored text was changed from outside.</exception>
    public LeniencyList ReadItem() =>
        LeniencyList.Read(new LawFile("leniency/own.json", Encoding.UTF8.GetBytes(Content))).Try(out var list, out var why)
            ? list with
            {
                Rule = ApplyDates(list.Rule),
            }
            : throw new InvalidDataException(why.Message);

    public bool IsInForceOn(DateOnly day) => FirstDay <= day && !(day > LastDay);

    public string[] TierKeys() => Tiers.Split('、', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Restricts the table to these tiers.</summary>
    public void BindToTiers(IReadOnlyList<TierChoice> tiers)
    {
        Tiers = string.Join('、', tiers.Select(tier => tier.Key));
        Causes = string.Join('、', tiers.Select(tier => tier.Basis.Code).Distinct());
        Applies = string.Join('；', tiers.Select(tier => tier.Said));
    }

    /// <summary>Whether this is a province's sheet that matches no tier of the catalogue, and so applies to no case.</summary>
    public bool IsUnmatched() => Cited.Length > 0 && Tiers.Length == 0;

    /// <summary>Queries the confirmed tables of a division and of the divisions above it. The place of the act decides, regardless of the caller's
    /// scope.</summary>
    public static IQueryable<OwnTable> QueryConfirmedFor(MattersDb db, string division)
    {
        var divisionCodes = Enumerable.Range(0, 4).Select(levels => division.PadRight(6, '0')[..(2 * levels)].PadRight(6, '0')).ToList();
        return db.Set<OwnTable>()
            .AsNoTracking()
            .IgnoreQueryFilters()
            .Where(each => divisionCodes.Contains(each.Division) && each.State == OwnTableState.Confirmed);
    }

    private Rule ApplyDates(Rule rule) => rule with { InForceFrom = FirstDay, InForceUntil = LastDay };

    public InboxSummary DescribeForInbox() =>
        new(
            "discretion-table",
            "裁量表",
            Title,
            ImportedByName,
            State.InChinese(),
            $"/discretion-tables/{Id}",
            State == OwnTableState.Drafted
                ? [new InboxEntry("核对原文并确认", ImportedAt) { Permission = Permission.ConfirmRules, Except = [AmendedBy ?? ImportedBy] }]
                : []
        );
}
