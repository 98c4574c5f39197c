using System.Collections.ObjectModel;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>Answers other modules' queries from the store.</summary>
internal sealed class StoredReadings(IReadingStore store, ArrivedReadings arrivals, FlagMeanings meanings) : IReadings
{
    public IReadOnlyList<Reading> Of(string mn, PeriodKind kind, DateTimeOffset from, DateTimeOffset until) =>
        [.. store.Read(mn, kind, Beijing.LocalSeconds(from), Beijing.LocalSeconds(until)).Select(ToLazyReading)];

    public IReadOnlyList<Reading> Take(string mn, PeriodKind kind, DateTimeOffset from, DateTimeOffset until, int max, bool newestFirst) =>
        [.. store.Take(mn, kind, Beijing.LocalSeconds(from), Beijing.LocalSeconds(until), max, newestFirst).Select(ToReading)];

    public IReadOnlyList<Reading> ListAll(PeriodKind kind, DateTimeOffset from, DateTimeOffset until, IReadOnlySet<string> mns) =>
        [.. store.ReadAll(kind, Beijing.LocalSeconds(from), Beijing.LocalSeconds(until), mns).Select(ToLazyReading)];

    public Reading? FindLatest(string mn, PeriodKind kind, DateTimeOffset from, DateTimeOffset until) =>
        store.FindLatest(mn, kind, Beijing.LocalSeconds(from), Beijing.LocalSeconds(until)) is { } found ? ToReading(found) : null;

    public IReadOnlyList<Reading> ListRevisions(string mn, PeriodKind kind, DateTimeOffset time) =>
        [.. store.ReadRevisions(mn, kind, Beijing.LocalSeconds(time)).Select(ToReading)];

    public IReadOnlyList<Reading> ListRevisedIn(PeriodKind kind, DateTimeOffset from, DateTimeOffset until) =>
        [.. store.ReadAllRevisions(kind, Beijing.LocalSeconds(from), Beijing.LocalSeconds(until)).Select(ToReading)];

    public IReadOnlyList<ReadingChange> ListChanges(long after, int take) => store.ReadChanges(after, take);

    public Task NextPeriodValue => arrivals.NextPeriodValue;

    /// <summary>For a loop that will ask for these spans, in this order.</summary>
    public ReadAhead CreateReadAhead(IEnumerable<ReadingSpan> spans) => new(store, ToLazyReading, spans);

    // Leaves the factors packed, because many callers only ask which periods arrived.
    private Reading ToLazyReading(StoredReading stored) =>
        new(stored.Mn, stored.Kind, Beijing.FromLocalSeconds(stored.Time), stored.Revision, new PackedFactors(stored, this));

    public Reading ToReading(StoredReading stored)
    {
        var factors = new List<FactorReading>(stored.Parts[0].Layout.Factors.Count);
        foreach (var part in stored.Parts)
        {
            // The same code may have come in two parts of a split packet, or in two places of one.
            var (repeats, offset) = (factors.Count > 0 || part.Layout.RepeatsCodes, part.ValuesAt);
            for (var n = 0; n < part.Layout.Factors.Count; n++)
            {
                var at = repeats ? factors.Count - 1 : -1;
                while (at >= 0 && factors[at].Code != part.Layout.Factors[n].Code)
                    at--;
                if (at < 0)
                    factors.Add(ReadFactor(stored, earlier: null, part, n, ref offset));
                else
                    factors[at] = ReadFactor(stored, factors[at], part, n, ref offset);
            }
        }
        return new Reading(stored.Mn, stored.Kind, Beijing.FromLocalSeconds(stored.Time), stored.Revision, factors);
    }

    // One object for a factor, not one for each of its values: years of readings pass through here.
    private FactorReading ReadFactor(StoredReading stored, FactorReading? earlier, in Part part, int place, ref int offset)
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
                flagText = PackedValue.ReadText(body, ref offset);
                continue;
            }
            var (number, text) = PackedValue.Read(body, ref offset);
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
                ? (part.FlagOf(place), meanings.FindMeaning(stored, part.FlagOf(place), flagText, part.MarksOf(place)))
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
