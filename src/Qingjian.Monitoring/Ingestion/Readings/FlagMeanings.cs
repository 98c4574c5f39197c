using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>Says what a stored flag means: as an engineer has registered it for its logger, else by the table of its edition. Touches no disk.</summary>
internal sealed class FlagMeanings(Func<Rulebook> law)
{
    /// <summary>What engineers have registered; <see cref="KnowDeviceFlags"/> keeps it current.</summary>
    public IReadOnlyDictionary<(string Mn, string Flag), StandardFlag> Registered { get; set; } = new Dictionary<(string, string), StandardFlag>();

    /// <summary>Returns null where the flag's letter needs no further explanation.</summary>
    public FlagMeaning? Of(StoredReading reading, char letter, string? text, FactorMarks marks)
    {
        if (marks.HasFlag(FactorMarks.CutFlag))
            return FlagMeaning.Cut(letter);
        if (letter == 'N')
            return null;
        var edition = marks.HasFlag(FactorMarks.Flag2025) ? FlagTable.Of2025 : FlagTable.Of2017;
        var meaning = Of(reading.Mn, text ?? letter.ToString(), edition, DateOnly.FromDateTime(DateTime.UnixEpoch.AddSeconds(reading.Time)));
        return meaning is { Standard: not null, StateMarks: null } && meaning.ReadAs == letter ? null : meaning;
    }

    public FlagMeaning Of(string mn, string sent, string edition, DateOnly day)
    {
        if (Registered.TryGetValue((mn, sent), out var said) && Find(said.InStandard(), day) is { } meant)
            return meant with { Sent = sent, Name = $"{meant.Name}〔登记的含义〕" };
        return Find((edition, sent), day) ?? FlagMeaning.Unknown(sent);
    }

    private FlagMeaning? Find((string Edition, string Flag) of, DateOnly day) => law().FlagsOn(of.Edition, day)?.Flags.GetValueOrDefault(of.Flag);
}
