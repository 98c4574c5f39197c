using System.Collections.ObjectModel;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>Answers other modules' queries from the store.</summary>
internal sealed class StoredReadings(IReadingStore store, ArrivedReadings arrivals, FlagMeanings meanings) : IReadings
{
    public IReadOnlyList<Reading> Of(string mn, PeriodKind kind, DateTimeOffset from, DateTimeOffset until) =>
        [.. store.Read(mn, kind, Beijing.LocalSeconds(from), Beijing.LocalSeconds(until)).Select(Packed)];

    public IReadOnlyList<Reading> Take(string mn, PeriodKind kind, DateTimeOffset from, DateTimeOffset until, int max, bool newestFirst) =>
        [.. store.Take(mn, kind, Beijing.LocalSeconds(from), Beijing.LocalSeconds(until), max, newestFirst).Select(Show)];

    public IReadOnlyList<Reading> All(PeriodKind kind, DateTimeOffset from, DateTimeOffset until) =>
        [.. store.ReadAll(kind, Beijing.LocalSeconds(from), Beijing.LocalSeconds(until)).Select(Show)];

    public IReadOnlyList<Reading> All(PeriodKind kind, DateTimeOffset from, DateTimeOffset until, IReadOnlySet<string> mns) =>
        [.. store.ReadAll(kind, Beijing.LocalSeconds(from), Beijing.LocalSeconds(until), mns).Select(Packed)];

    public Reading? Latest(string mn, PeriodKind kind, DateTimeOffset from, DateTimeOffset until) =>
        store.Latest(mn, kind, Beijing.LocalSeconds(from), Beijing.LocalSeconds(until)) is { } found ? Show(found) : null;

    public IReadOnlyList<Reading> Revisions(string mn, PeriodKind kind, DateTimeOffset time) =>
        [.. store.Revisions(mn, kind, Beijing.LocalSeconds(time)).Select(Show)];

    public IReadOnlyList<Reading> RevisedIn(PeriodKind kind, DateTimeOffset from, DateTimeOffset until) =>
        [.. store.RevisedIn(kind, Beijing.LocalSeconds(from), Beijing.LocalSeconds(until)).Select(Show)];

    public IReadOnlyList<ReadingChange> Changes(long after, int take) => store.Changes(after, take);

    public Task NextPeriodValue => arrivals.NextPeriodValue;

    /// <summary>For a loop that will ask for these spans, in this order.</summary>
    public ReadAhead Ahead(IEnumerable<ReadingSpan> spans) => new(store, Packed, spans);

    // Leaves the factors packed, because many callers only ask which periods arrived.
    private Reading Packed(StoredReading stored) =>
        new(stored.Mn, stored.Kind, Beijing.FromLocalSeconds(stored.Time), stored.Revision, new PackedFactors(stored, this));

    public Reading Show(StoredReading stored)
    {
        var factors = new List<FactorReading>(stored.Parts[0].Layout.Factors.Count);
        foreach (var part in stored.Parts)
        {
            // The same code may have come in two parts of a split packet, or in two places of one.
            var (repeats, next) = (factors.Count > 0 || part.Layout.RepeatsCodes, part.ValuesAt);
            for (var n = 0; n < part.Layout.Factors.Count; n++)
            {
                var at = repeats ? factors.Count - 1 : -1;
                while (at >= 0 && factors[at].Code != part.Layout.Factors[n].Code)
                    at--;
                if (at < 0)
                    factors.Add(Fill(stored, null, part, n, ref next));
                else
                    factors[at] = Fill(stored, factors[at], part, n, ref next);
            }
        }
        return new Reading(stored.Mn, stored.Kind, Beijing.FromLocalSeconds(stored.Time), stored.Revision, factors);
    }

    // One object for a factor, not one for each of its values: years of readings pass through here.
    private FactorReading Fill(StoredReading stored, FactorReading? earlier, in Part part, int place, ref int next)
    {
        var (value, min, max, converted, convertedMin, convertedMax, total) = (
            earlier?.Value,
            earlier?.Min,
            earlier?.Max,
            earlier?.Converted,
            earlier?.ConvertedMin,
            earlier?.ConvertedMax,
            earlier?.Total
        );
        Dictionary<string, string>? others = null;
        var (code, fields, hasFlag) = part.Layout.Factors[place];
        var body = part.Body.Span;
        var (flagText, valueText) = ((string?)null, earlier?.Text);
        foreach (var field in fields)
        {
            if (field == Layout.FlagTextField)
            {
                flagText = PackedValue.ReadText(body, ref next);
                continue;
            }
            var (number, text) = PackedValue.Read(body, ref next);
            switch (field)
            {
                case "Avg" or "Rtd":
                    (value, valueText) = (number, text);
                    break;
                case "Min":
                    min = number;
                    break;
                case "Max":
                    max = number;
                    break;
                case "ZsAvg" or "ZsRtd":
                    converted = number;
                    break;
                case "ZsMin":
                    convertedMin = number;
                    break;
                case "ZsMax":
                    convertedMax = number;
                    break;
                case "Cou":
                    total = number;
                    break;
                default:
                    others ??= earlier?.Others.ToDictionary() ?? [];
                    others[field] = text ?? number?.ToString(CultureInfo.InvariantCulture) ?? "";
                    break;
            }
        }
        var (letter, meaning) =
            hasFlag || earlier is null
                ? (part.FlagOf(place), meanings.Of(stored, part.FlagOf(place), flagText, part.MarksOf(place)))
                : (earlier.Flag, earlier.Meaning);
        return new FactorReading(code, meaning?.ReadAs ?? letter)
        {
            Meaning = meaning,
            Text = valueText,
            Value = value,
            Min = min,
            Max = max,
            Converted = converted,
            ConvertedMin = convertedMin,
            ConvertedMax = convertedMax,
            Total = total,
            Others = others ?? earlier?.Others ?? ReadOnlyDictionary<string, string>.Empty,
            Suspect = earlier?.Suspect == true || part.MarksOf(place).HasFlag(FactorMarks.Suspect),
            Late = earlier?.Late == true || part.Marks.HasFlag(PartMarks.Late),
            RawPacketId = part.Origin.Raw.Value,
            ReceivedAt = DateTimeOffset.FromUnixTimeMilliseconds(part.Origin.ReceivedAt),
        };
    }
}
