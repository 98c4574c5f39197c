using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Corrections;

/// <summary>What the caller can do about a slip in one thing, and what was done. The page of every thing asks for it.</summary>
/// <param name="Withdrawn">It was withdrawn.</param>
/// <param name="Corrects">He may correct it, or ask for that.</param>
/// <param name="Withdraws">The same of withdrawing it.</param>
internal sealed record CorrectionOffer(bool Withdrawn, bool Corrects, bool Withdraws)
{
    /// <summary>Why not, and which acts of its own page serve instead.</summary>
    public IReadOnlyList<string> Advice { get; init; } = [];

    /// <summary>The corrections that touch it, the latest first.</summary>
    public IReadOnlyList<Earlier> Corrections { get; init; } = [];

    /// <summary>The thing with its fields, where they were asked for.</summary>
    public Subject? Thing { get; init; }

    internal sealed record Earlier(string Id, string Summary, CorrectionState State, string AskedBy, DateTimeOffset AskedAt);

    internal sealed record Subject(
        string Kind,
        string Title,
        string State,
        string Path,
        long Version,
        string? EnteredBy,
        DateTimeOffset? EnteredAt,
        IReadOnlyList<Input> Fields
    );

    /// <param name="Key">Its name in a request.</param>
    /// <param name="Label">Chinese label.</param>
    /// <param name="Control">How it is filled in, e.g. <c>day</c>.</param>
    /// <param name="Value">Its present value as a request writes it.</param>
    /// <param name="Shown">The same as people read it.</param>
    /// <param name="Required">It cannot be emptied.</param>
    /// <param name="Most">Most characters.</param>
    /// <param name="Choices">What it is chosen from.</param>
    /// <param name="Picks">The register from which a name is chosen.</param>
    internal sealed record Input(
        string Key,
        string Label,
        string Control,
        string Value,
        string Shown,
        bool Required,
        int Most,
        IReadOnlyList<CorrectionChoice>? Choices,
        Picker Picks
    )
    {
        /// <summary>Of a value within the thing: what it belongs to. Its label begins with that.</summary>
        public string? Of { get; init; }
    }

    // The page asks of whatever it shows: of what has no life, or is not the caller's to see, nothing is offered.
    public static async Task<Ok<CorrectionOffer>> Read(string id, bool? fields, CorrectionKinds kinds, PlatformDb db, HttpContext http, CancellationToken ct)
    {
        if (await kinds.OfEntity(id, ct) is not { } kind || await kind.Offer(http.RequestServices, id, fields == true, ct) is not { } offer)
            return TypedResults.Ok(new CorrectionOffer(false, false, false));
        var named = NameList.Of([id]);
        var earlier = await ListCorrections
            .Rows(db, kinds)
            .Where(each => each.ObjectId == id || each.Touches.Contains(named))
            .OrderByDescending(each => each.AskedAt)
            .Select(each => new Earlier(each.Id, each.Summary, each.State, each.AskedBy, each.AskedAt))
            .ToListAsync(ct);
        return TypedResults.Ok(offer with { Corrections = earlier });
    }
}
