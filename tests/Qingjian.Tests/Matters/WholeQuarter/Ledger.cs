using Qingjian.Vocabulary;

namespace Qingjian.Tests.Matters.WholeQuarter;

internal sealed record Firm(string Id, string Name);

/// <summary>A complaint as it truly is. An entry mistake is a copy with another value, which is typed in its place.</summary>
internal sealed record TrueComplaint
{
    public string Id { get; set; } = "";
    public string Number { get; set; } = "";
    public string Code { get; set; } = "";
    public required string Outer { get; init; }
    public required string Kind { get; init; }
    public required string Channel { get; init; }
    public required string Place { get; init; }
    public Firm? Firm { get; init; }
    public DateTimeOffset ReceivedAt { get; init; }

    /// <summary>The hotline's last instant. A letter has none, and the law's is never near.</summary>
    public DateTimeOffset? Due { get; set; }
    public string State { get; set; } = "received";
    public bool Accepted { get; set; }
    public string? Reply { get; set; }
    public DateTimeOffset? RepliedAt { get; set; }
    public TrueVisit? Visit { get; set; }

    public bool Proved => Visit is { Finds: true, Seen: true };

    public bool IsLate(DateTimeOffset now) => (RepliedAt ?? now) > Due;
}

internal sealed class TrueClue(string id, Firm? firm, string state)
{
    public string Id => id;
    public Firm? Firm { get; set; } = firm;
    public string State { get; set; } = state;
    public string? TransferredTo { get; set; }
}

/// <summary>A task. Its source is named as in the list of tasks.</summary>
internal sealed class TrueVisit(string id, string source, Firm? firm, DateOnly on)
{
    public string Id => id;
    public string Source => source;
    public Firm? Firm { get; set; } = firm;
    public string? Place { get; init; }
    public DateOnly On { get; set; } = on;
    public TrueClue? Clue { get; set; }
    public bool Finds { get; init; }

    /// <summary>Name of the second officer, where an entry mistake was about him.</summary>
    public string? Second { get; set; }

    /// <summary>Its officers never go.</summary>
    public bool Forgotten { get; init; }
    public bool Seen { get; set; }
    public bool Closed { get; set; }

    /// <summary>What the office does on the morning after it.</summary>
    public Func<Task>? Then { get; set; }

    public string Target => Firm?.Name ?? Place!;
    public bool IsPlanned => Source is "draw" or "other";
    public string Stage =>
        Closed ? "ended"
        : Seen ? "toReview"
        : "toVisit";

    // Officers have 48 hours from the morning of the approved day.
    public bool IsLate(DateTimeOffset now) => Forgotten && now > BeijingTime.StartOf(On).AddHours(8 + 48);
}

internal sealed record TrueProblem
{
    public string Id { get; set; } = "";
    public string Number { get; set; } = "";
    public Firm? Firm { get; init; }
    public required string Target { get; init; }
    public required string Matter { get; init; }
    public string? Owner { get; set; }
    public DateOnly? MendBy { get; set; }
    public string State { get; set; } = "listed";

    public bool IsLate(DateOnly today) => State is "assigned" or "urged" && MendBy < today;
}

/// <summary>What truly happened in the county. Of the program it takes ids, numbers and what was left to chance, and no state, count or deadline.</summary>
internal sealed class Ledger
{
    /// <summary>The words of an office for the kinds, channels and states that occur.</summary>
    public static readonly Dictionary<string, string> Words = new()
    {
        ["smell"] = "气味",
        ["dust"] = "扬尘",
        ["fumes"] = "油烟",
        ["sewage"] = "污水",
        ["noise"] = "噪声",
        ["cityLine"] = "12345热线",
        ["letter"] = "来信",
        ["received"] = "待受理",
        ["accepted"] = "办理中",
        ["replied"] = "已答复",
        ["declined"] = "未受理",
        ["forwarded"] = "已转其他部门",
        ["listed"] = "待交办",
        ["assigned"] = "整改中",
        ["urged"] = "督办",
        ["mended"] = "待验收",
        ["closed"] = "已销号",
    };

    public List<TrueComplaint> Complaints { get; } = [];
    public List<TrueClue> Clues { get; } = [];
    public List<TrueVisit> Visits { get; } = [];
    public List<TrueProblem> Problems { get; } = [];

    /// <summary>Ids of entities that bear a wrong day which nobody has noticed yet. The program cannot know better.</summary>
    public HashSet<string> Misdated { get; } = [];

    /// <summary>The firms that were meant or named in an entry mistake.</summary>
    public HashSet<Firm> Touched { get; } = [];

    /// <summary>Terms for the global search, and whether they are to find an entity that was corrected or withdrawn.</summary>
    public List<(string Words, string Id, bool Found)> Sought { get; } = [];

    /// <summary>Ids of what still waits although its time is over.</summary>
    public IEnumerable<string> Overdue(DateTimeOffset now) =>
        Complaints
            .Where(one => one.RepliedAt is null && one.IsLate(now))
            .Select(one => one.Id)
            .Concat(Visits.Where(one => one.IsLate(now)).Select(one => one.Id))
            .Concat(Problems.Where(one => one.IsLate(BeijingTime.DayOf(now))).Select(one => one.Id));
}
