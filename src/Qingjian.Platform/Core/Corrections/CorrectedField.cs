using System.Reflection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Core.Corrections;

/// <summary>One of the values that a field can take.</summary>
/// <param name="Key">As it is stored.</param>
/// <param name="Word">As people read it.</param>
public sealed record CorrectionChoice(string Key, string Word);

/// <summary>One correctable field of an entity. Values are passed as text.</summary>
internal sealed class CorrectedField<T>(string name, PropertyInfo? property, FormFieldAttribute formField)
{
    public string Key { get; } = JsonNamingPolicy.CamelCase.ConvertName(name);
    public string Label => formField.Label;
    public FormFieldAttribute Asks => formField;

    /// <summary>Null for a part, and for a secret, which is kept elsewhere and never shown.</summary>
    public PropertyInfo? Property => property;

    /// <summary>For a value nested in the entity: what it is, and what it holds now.</summary>
    public CorrectedPart? Part { get; set; }
    public bool IsSecret => property is null && Part is null;
    public List<Func<T, Caller, bool>> Conditions { get; } = [];

    /// <summary>The page's input control, where it does not follow from the type.</summary>
    public string? Control { get; set; }

    /// <summary>For an enterprise field: the property that holds the enterprise's name.</summary>
    public PropertyInfo? Name { get; set; }
    public Func<IServiceProvider, T, CancellationToken, Task<IEnumerable<CorrectionChoice>>>? Options { get; set; }

    /// <summary>The field's text may identify an informant: audit log and evidence log get a digest of it.</summary>
    public bool Guarded { get; set; }

    private Type Type =>
        property is null ? Part?.Value.GetType() ?? typeof(string) : Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType;

    public string Input =>
        Control
        ?? (
            Options is not null || Part?.Choices is not null || Type.IsEnum ? "choice"
            : Type == typeof(string) ? (formField.MaxLength > 200 ? "long" : "text")
            : Type == typeof(DateOnly) ? "day"
            : Type == typeof(DateTimeOffset) ? "moment"
            : Type == typeof(bool) ? "flag"
            : "number"
        );

    public static CorrectedField<T> Of(CorrectedPart part) =>
        new(part.Key, property: null, new FormFieldAttribute($"{part.Of} {part.Label}") { Optional = part.Optional, MaxLength = part.MaxLength })
        {
            Part = part,
        };

    public bool IsOpen(T entity, Caller caller) => Conditions.TrueForAll(holds => holds(entity, caller));

    public string ValueOf(T entity) => FormatValue(Part?.Value ?? property?.GetValue(entity));

    public async Task<IReadOnlyList<CorrectionChoice>?> ListChoices(IServiceProvider services, T entity, CancellationToken ct)
    {
        if (Options is not null)
            return [.. await Options(services, entity, ct)];
        if (!Type.IsEnum)
            return Part?.Choices;
        return [.. EnumLabels.ListLabels(Type).Select(each => new CorrectionChoice(JsonNamingPolicy.CamelCase.ConvertName(each.Key), each.Value.Word))];
    }

    /// <summary>The value as people read it.</summary>
    public string FormatForDisplay(T entity, IReadOnlyList<CorrectionChoice>? choices, ICorrectionLookups lookups) =>
        (Part?.Value ?? property?.GetValue(entity)) switch
        {
            _ when IsSecret => "已封存",
            null or "" => Control == "firm" ? "未认定" : "未填写",
            _ when Name?.GetValue(entity) is string named => named,
            string code when Control == "county" => lookups.FindCountyName(code) ?? code,
            _ when choices is not null => choices.FirstOrDefault(each => each.Key == ValueOf(entity))?.Word ?? "原来的选项",
            DateOnly day => BeijingTime.InChinese(day),
            DateTimeOffset at => BeijingTime.ClockOf(at).ToString("yyyy年M月d日 HH:mm", CultureInfo.InvariantCulture),
            bool flag => flag ? "是" : "否",
            var other => FormatValue(other),
        };

    /// <summary>Parses the value that was sent, and validates it by the rules of the entry form.</summary>
    public Refusal? Read(string sent, IReadOnlyList<CorrectionChoice>? choices, DateOnly today, out object? value)
    {
        var text = UserInput.Text(sent);
        value = text.Length == 0 ? null : Parse(text, choices);
        if (text.Length > 0 && value is null)
            return Refuse(choices is null ? $"{Label}的格式无法识别，请改正。" : $"请从列表中选择{Label}。");
        if (FormFields.CheckValue(formField, value, today) is { } why)
            return Refuse(why);
        if (value is null && property is not null && new NullabilityInfoContext().Create(property).ReadState == NullabilityState.NotNull)
        {
            if (Type != typeof(string))
                return Refuse($"请填写{Label}。");
            value = "";
        }
        return null;
    }

    public Refusal Refuse(string message) => Refusal.OfField("correction-value", Key, message);

    public static string FormatValue(object? value) =>
        value switch
        {
            null => "",
            string text => text,
            Enum choice => JsonNamingPolicy.CamelCase.ConvertName(choice.ToString()),
            DateOnly day => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
            DateTimeOffset at => at.ToOffset(BeijingTime.Offset).ToString("yyyy-MM-ddTHH:mm:ss.FFFzzz", CultureInfo.InvariantCulture),
            bool flag => flag ? "true" : "false",
            Money money => FormatValue(money.Yuan),
            decimal number => UserInput.TrimZeros(number).ToString(CultureInfo.InvariantCulture),
            _ => Convert.ToString(value, CultureInfo.InvariantCulture) ?? "",
        };

    private object? Parse(string text, IReadOnlyList<CorrectionChoice>? choices)
    {
        if (choices is not null)
            return choices.All(each => each.Key != text) ? null
                : Type.IsEnum ? Enum.Parse(Type, text, ignoreCase: true)
                : text;
        if (Type == typeof(string))
            return text;
        if (Type == typeof(bool))
            return bool.TryParse(text, out var flag) ? flag : null;
        if (Type == typeof(DateOnly))
            return DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) && IsPlausibleYear(day.Year)
                ? day
                : null;
        if (Type == typeof(DateTimeOffset))
            return DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var at) && IsPlausibleYear(at.Year)
                ? at
                : null;
        if (!decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) || Math.Abs(number) > int.MaxValue)
            return null;
        if (Type == typeof(Money))
            return number >= 0 && new Money(number).IsWholeFen ? new Money(number) : null;
        var isInteger = Type == typeof(int) || Type == typeof(long);
        return isInteger && (number < 0 || !decimal.IsInteger(number)) ? null : Convert.ChangeType(number, Type, CultureInfo.InvariantCulture);
    }

    private static bool IsPlausibleYear(int year) => year is >= 1950 and <= 2200;
}
