namespace Qingjian.Matters.Mobile.Sightings;

/// <summary>A sighting has moved into the file of a source, or out of one.</summary>
/// <param name="Registered">Whether the file was created from this sighting.</param>
[StoredName("SightingLinked")]
internal sealed record SightingLinked(string SightingId, bool Registered);

/// <summary>Knows the cases and penalties that came of a clue.</summary>
internal interface ICasesOfClue
{
    /// <summary>Whether any of the clue's cases or penalties is stored in the file of a source.</summary>
    Task<bool> AnyInFile(string clueId, CancellationToken ct);
}
