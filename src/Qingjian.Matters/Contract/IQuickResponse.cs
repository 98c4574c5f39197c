namespace Qingjian.Matters.Contract;

/// <summary>快速响应: how a higher-level module sends officers to a source that it suspects. The service acts and reads as the caller of the current
/// scope.</summary>
public interface IQuickResponse
{
    /// <summary>Registers a clue, verifies it and makes its task; commits. Asked again for the same origin it makes nothing twice,
    /// unless the task was called off.</summary>
    /// <returns>Why not; null when the task is there.</returns>
    Task<Refusal?> Start(ResponseCall wanted, CancellationToken ct);

    /// <summary>The state of the responses to some origins, by origin; responses that nobody started, and sealed ones, are left out.</summary>
    Task<IReadOnlyDictionary<string, ResponseStanding>> FindStandings(IReadOnlyCollection<string> origins, CancellationToken ct);
}

/// <summary>A source to go to, and why.</summary>
/// <param name="Origin">Address of the page that shows why; one for each response.</param>
/// <param name="EnterpriseId">The source.</param>
/// <param name="SourceCode">Where the clue comes from, as <c>law/clue-sources</c> names it.</param>
/// <param name="Element">water, air, solid or other.</param>
/// <param name="Content">What is known, in Chinese. Its first sentence is the headline on the officer's phone.</param>
public sealed record ResponseCall(string Origin, string EnterpriseId, string SourceCode, string Element, string Content)
{
    /// <summary>The source of the clue more exactly.</summary>
    public string? SourceSubcode { get; init; }

    /// <summary>The outlet, where one is suspected.</summary>
    public string? OutletId { get; init; }

    /// <summary>When it happened.</summary>
    public DateTimeOffset? From { get; init; }

    /// <summary>Until when.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>Pictures.</summary>
    public IReadOnlyList<string> FileIds { get; init; } = [];

    /// <summary>The task is at least 紧急.</summary>
    public bool Urgent { get; init; }
}

/// <summary>How far a response has come.</summary>
/// <param name="ClueId">Its clue.</param>
/// <param name="ClueNumber">Number of the clue.</param>
/// <param name="State">Where the task stands while the officers are out, and else the clue; Chinese.</param>
/// <param name="Tone">Colour of that word.</param>
/// <param name="TaskId">Its task; null once that was called off.</param>
/// <param name="TaskNumber">Number of the task.</param>
/// <param name="Findings">What the officers found.</param>
public sealed record ResponseStanding(string ClueId, string ClueNumber, string State, Tone Tone, string? TaskId, string? TaskNumber, string? Findings)
{
    /// <summary>Nobody went and nobody is going: it may be started again.</summary>
    public bool CalledOff { get; init; }
}

/// <summary>The officers of a response are back, or its clue was filed or punished before. Published again when a second visit reaches a result.</summary>
/// <param name="Origin">As in its <see cref="ResponseCall"/>.</param>
/// <param name="Found">They found a violation.</param>
[StoredName("Qingjian.Matters.Contract.ResponseAnswered")]
public sealed record ResponseAnswered(string Origin, bool Found);

/// <summary>The task of a response, or its clue, was dismissed or not filed before a record came back.</summary>
/// <param name="Origin">As in its <see cref="ResponseCall"/>.</param>
[StoredName("Qingjian.Matters.Contract.ResponseCalledOff")]
public sealed record ResponseCalledOff(string Origin);
