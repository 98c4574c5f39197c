namespace Qingjian.Monitoring.Contract;

/// <summary>A law file was written in a form of another module, and a second person confirmed it there. It is to be in force from now on.</summary>
/// <param name="Path">Below the folder of the bureau's own files.</param>
/// <param name="Text">The file, JSON.</param>
/// <param name="Drafted">Who wrote it, and why.</param>
/// <param name="Confirmed">Who checked it, and what he found.</param>
[StoredName("LawFileConfirmed")]
public sealed record LawFileConfirmed(string Path, string Text, LawFileSigner Drafted, LawFileSigner Confirmed);

/// <summary>One of the two people who answer for a law file.</summary>
/// <param name="PersonId">Id of the person.</param>
/// <param name="Name">His name.</param>
/// <param name="At">When he acted.</param>
/// <param name="Reason">What he wrote.</param>
public sealed record LawFileSigner(string PersonId, string Name, DateTimeOffset At, string Reason);
