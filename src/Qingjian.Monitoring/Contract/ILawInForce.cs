using Qingjian.Judgement;
using Qingjian.Judgement.Rules;

namespace Qingjian.Monitoring.Contract;

/// <summary>The rulebook in force now. A rulebook is never changed; a calendar year loaded while the program runs makes a new one, which later scopes are
/// given.</summary>
public interface ILawInForce
{
    /// <summary>The present book.</summary>
    Rulebook Book { get; }

    /// <summary>The book as it would be with these files added; a file replaces the one under the same path. Returns a refusal for the first fault.</summary>
    Outcome<Rulebook> TryWithFiles(params IReadOnlyList<LawFile> files);

    /// <summary>Adds these files to the law in force.</summary>
    /// <exception cref="InvalidDataException">A file has a fault; ask <see cref="TryWithFiles"/> first.</exception>
    void AddFiles(params IReadOnlyList<LawFile> files);
}

/// <summary>An administrator loaded the working calendar of a year; dates that rested on it are to be worked out again.</summary>
/// <param name="Year">The year.</param>
[StoredName("Qingjian.Monitoring.Contract.CalendarYearLoaded")]
public sealed record CalendarYearLoaded(int Year);
