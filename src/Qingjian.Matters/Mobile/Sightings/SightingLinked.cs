namespace Qingjian.Matters.Mobile.Sightings;

/// <summary>A sighting has moved into the file of a source, or out of one.</summary>
/// <param name="Registered">The file was made of this very sighting.</param>
[StoredName("SightingLinked")]
internal sealed record SightingLinked(string SightingId, bool Registered);

/// <summary>Knows the cases and penalties that came of a clue.</summary>
internal interface ICasesOfClue
{
    /// <summary>Whether one of them lies in the file of a source.</summary>
    Task<bool> AnyInFile(string clueId, CancellationToken ct);
}
