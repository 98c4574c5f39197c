using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>Says what a stored flag means: as an engineer has registered it for its logger, else by the table of its edition. Touches no disk.</summary>
internal sealed class FlagMeanings(Func<Rulebook> law)
{
    /// <summary>What engineers have registered; <see cref="KnowDeviceFlags"/> keeps it current.</summary>
    public IReadOnlyDictionary<(string Mn, string Flag), StandardFlag> Registered { get; set; } = new Dictionary<(string, string), StandardFlag>();

    /// <summary>Returns null where the flag's letter needs no further explanation.</summary>
    public FlagMeaning? FindMeaning(StoredReading reading, char letter, string? text, FactorMarks marks)
    {
        if (marks.HasFlag(FactorMarks.CutFlag))
            return FlagMeaning.Truncated(letter);
        if (letter == 'N')
            return null;
        var edition = marks.HasFlag(FactorMarks.Flag2025) ? FlagTable.Edition2025 : FlagTable.Edition2017;
        var meaning = FindMeaning(reading.Mn, text ?? letter.ToString(), edition, DateOnly.FromDateTime(DateTime.UnixEpoch.AddSeconds(reading.Time)));
        return meaning is { Standard: not null, StateMarks: null } && meaning.ReadAs == letter ? null : meaning;
    }

    public FlagMeaning FindMeaning(string mn, string sent, string edition, DateOnly day)
    {
        if (Registered.TryGetValue((mn, sent), out var registeredFlag) && FindInTable(registeredFlag.ToEditionAndFlag(), day) is { } standardMeaning)
            return standardMeaning with { Sent = sent, Name = $"{standardMeaning.Name}〔登记的含义〕" };
        return FindInTable((edition, sent), day) ?? FlagMeaning.Unknown(sent);
    }

    private FlagMeaning? FindInTable((string Edition, string Flag) standardFlag, DateOnly day) =>
        law().FlagsOn(standardFlag.Edition, day)?.Flags.GetValueOrDefault(standardFlag.Flag);
}
