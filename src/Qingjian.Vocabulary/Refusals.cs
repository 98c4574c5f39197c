namespace Qingjian.Vocabulary;

/// <summary>Extends a list of refusals, so that a form or an imported row is answered with all of its faults at once.</summary>
public static class Refusals
{
    /// <summary>The code of a field whose value does not fit.</summary>
    public const string Unfit = "field-unfit";

    /// <summary>Adds the refusal of one field.</summary>
    public static void Add(this List<Refusal> faults, string field, string message) => faults.Add(Refusal.OfField(Unfit, field, message));

    /// <summary>Whether one of the refusals names the field.</summary>
    public static bool HasField(this List<Refusal> faults, string field) => faults.Exists(fault => fault.Fields?.ContainsKey(field) == true);

    /// <summary>The messages by field, each of them once.</summary>
    public static Dictionary<string, string[]> GroupByField(this List<Refusal> faults) =>
        faults
            .SelectMany(fault => fault.Fields ?? new Dictionary<string, string[]>())
            .GroupBy(field => field.Key, field => field.Value)
            .ToDictionary(same => same.Key, same => same.SelectMany(messages => messages).Distinct().ToArray());

    /// <summary>The first refusal with the fields of all; null when there is none.</summary>
    public static Refusal? Join(this List<Refusal> faults) => faults is [var first, ..] ? first with { Fields = faults.GroupByField() } : null;
}
