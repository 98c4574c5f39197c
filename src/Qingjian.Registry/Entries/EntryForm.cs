using Qingjian.Registry.Contract;
using Qingjian.Registry.Law;

namespace Qingjian.Registry.Entries;

/// <summary>An entry as somebody gives it; the same for the page, the import and a script.</summary>
/// <param name="Kind">Code of its kind.</param>
/// <param name="Answers">Texts by code of the field.</param>
/// <param name="Origin">Where it comes from; null for the office that enters it.</param>
/// <param name="From">First Beijing day on which it holds.</param>
/// <param name="Until">Last day, inclusive.</param>
/// <param name="Files">Ids of stored files.</param>
/// <param name="Note">Free text.</param>
/// <param name="Version">The version shown; 0 for a new one.</param>
internal sealed record EntryForm(
    string Kind,
    IReadOnlyDictionary<string, string?> Answers,
    string? Origin = null,
    DateOnly? From = null,
    DateOnly? Until = null,
    IReadOnlyList<string>? Files = null,
    [FormField("备注", MaxLength = 1000, Optional = true)] string? Note = null,
    long Version = 0
)
{
    /// <summary>Returns the form with each masked telephone number replaced by the stored number.</summary>
    public EntryForm UnmaskPhones(Entry row, EntryKind kind)
    {
        var answers = new Dictionary<string, string?>(Answers);
        foreach (var field in kind.Fields.Where(field => field.Type == EntryFieldType.Phone))
            if (row.Answers.TryGetValue(field.Code, out var stored) && answers.GetValueOrDefault(field.Code) == PersonalText.MaskPhone(stored))
                answers[field.Code] = stored;
        return this with { Answers = answers };
    }

    /// <summary>The answers to store, by field code; faults are reported under the same code. Unreadable answers are left out.</summary>
    /// <param name="kind">Kind of the entry.</param>
    /// <param name="faults">Takes the faults.</param>
    /// <param name="barred">Service bodies that cannot be named (<see cref="IThirdParties.LoadBars"/>); null where nobody chooses any.</param>
    public IReadOnlyDictionary<string, string> Read(EntryKind kind, List<Refusal> faults, Bars? barred = null)
    {
        var validAnswers = new Dictionary<string, string>();
        foreach (var field in kind.Fields)
            if (!field.Read(Answers.GetValueOrDefault(field.Code)).Try(out var text, out var why))
                faults.Add(field.Code, why.Message);
            else if (field.Type == EntryFieldType.Agency && barred?.CheckBarred(text) is { } refusal)
                faults.Add(field.Code, refusal);
            else if (text.Length > 0)
                validAnswers[field.Code] = text;
        foreach (var unknownCode in Answers.Keys.Except(kind.Fields.Select(field => field.Code)))
            faults.Add(unknownCode, $"{kind.Name}没有“{unknownCode}”一项。");
        if (Until < From)
            faults.Add("until", "截止日期早于起始日期。");
        FormFields.ReadRequest(this, faults);
        return validAnswers;
    }

    /// <summary>The last day on which what runs out may be renewed, or null.</summary>
    public static DateOnly? CalculateRenewBy(EntryKind kind, IReadOnlyDictionary<string, string> answers) =>
        // A source that has only registered (排污登记) holds no permit, so the time limit for renewing a permit does not bind it.
        kind.Code == "permit"
        && answers.GetValueOrDefault("level") == "登记管理"
            ? null
        : kind.Renew is { } renew && answers.TryGetValue(renew.Field, out var last) && UserInput.ReadDay(last).Try(out var day, out _)
            ? day.AddDays(-renew.Days)
        : null;
}
