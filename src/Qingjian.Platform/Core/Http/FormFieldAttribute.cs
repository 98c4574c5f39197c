using System.Collections;
using System.Collections.Concurrent;
using System.Reflection;
using Qingjian.Platform.Core.Rules;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Http;

/// <summary>
/// A field that people fill in. From it come the form in the page and the refusal of what is empty, too long or out of bounds. A field that an entity
/// stores is declared on the entity's property: requests refer to it by <see cref="FormFieldAttribute{TEntity}"/>, and imports and corrections read it there.
/// </summary>
/// <param name="label">Chinese label, e.g. 来访人.</param>
[AttributeUsage(AttributeTargets.Parameter | AttributeTargets.Property)]
public class FormFieldAttribute(string label) : Attribute
{
    /// <summary>The limit of a text of several paragraphs.</summary>
    public const int Paragraphs = 8000;

    /// <summary>Chinese label.</summary>
    public string Label { get; private set; } = label;

    /// <summary>May stay empty.</summary>
    public bool Optional { get; set; }

    /// <summary>Most characters of a text; above 200 it is written in several lines.</summary>
    public int MaxLength { get; set; } = 200;

    /// <summary>Least value of a number that has a <see cref="Max"/>; 0 unless it is set.</summary>
    public double Min { get; set; }

    /// <summary>Greatest value of a number. Without it any is taken.</summary>
    public double Max { get; set; } = double.NaN;

    /// <summary>A day that is today or earlier, in Beijing.</summary>
    public bool NotFuture { get; set; }

    /// <summary>A day from today, in Beijing, up to so many days later. Without it and <see cref="NotFuture"/> any is taken.</summary>
    public int DaysAhead { get; set; }

    /// <summary>Must be a telephone, as <see cref="UserInput.ReadPhone"/> reads it.</summary>
    public bool Phone { get; set; }

    /// <summary>Holds ids of uploaded files. A field whose name ends in FileId or FileIds need not say so.</summary>
    public bool Files { get; set; }

    /// <summary>The size of the largest file that the action reads, where that is less than any upload may have. The form names it and refuses more.</summary>
    public int MaxBytes { get; set; }

    /// <summary>The register from which it is chosen.</summary>
    public Picker Picker { get; set; }

    /// <summary>What belongs here, in small letters above the field.</summary>
    public string Hint { get; set; } = "";

    /// <summary>Shown in the empty field, e.g. 例如：炉温波动.</summary>
    public string Example { get; set; } = "";

    /// <summary>The fact that fills the field when its form is opened: a member of an enumeration that a <c>FactSource</c> supplies, such as
    /// <c>ClockFact.Today</c>. The form shows where the value came from.</summary>
    public object? From { get; set; }

    /// <summary>The usual wording or choice, with which the field starts if no fact fills it: a text or a member of the field's enumeration.</summary>
    public object? Usual { get; set; }

    /// <summary>Code of the refusal.</summary>
    public string Code { get; set; } = Refusals.Unfit;

    /// <summary>What is declared on a property of an entity.</summary>
    /// <exception cref="InvalidOperationException">The property has no such attribute.</exception>
    public static FormFieldAttribute Of(Type entity, string property) =>
        entity?.GetProperty(property)?.GetCustomAttribute<FormFieldAttribute>()
        ?? throw new InvalidOperationException($"{entity}.{property} has no [FormField].");

    /// <summary>Whether the form asks for an upload in the property of this name.</summary>
    public bool HoldsFiles(string property) =>
        Files || property?.EndsWith("FileId", StringComparison.Ordinal) == true || property?.EndsWith("FileIds", StringComparison.Ordinal) == true;

    internal virtual FormFieldAttribute ResolveFor(string property) => this;

    private protected FormFieldAttribute CopyLimitsFrom(FormFieldAttribute stored)
    {
        (Label, MaxLength, Min, Max) = (Label.Length > 0 ? Label : stored.Label, stored.MaxLength, stored.Min, stored.Max);
        (NotFuture, DaysAhead, Phone, Picker) = (stored.NotFuture, stored.DaysAhead, stored.Phone, Picker == Picker.None ? stored.Picker : Picker);
        return this;
    }
}

/// <summary>A field of a request that is stored in the property of the same name, from which it takes label, limits and register. Whether it may be empty,
/// its hint, its example and what fills it are the request's own.</summary>
/// <param name="label">Only where this form calls it something else.</param>
/// <typeparam name="TEntity">The entity.</typeparam>
[AttributeUsage(AttributeTargets.Parameter | AttributeTargets.Property)]
public sealed class FormFieldAttribute<TEntity>(string label = "") : FormFieldAttribute(label)
{
    /// <summary>The entity's property, where it has another name.</summary>
    public string? Property { get; set; }

    internal override FormFieldAttribute ResolveFor(string property) => CopyLimitsFrom(Of(typeof(TEntity), Property ?? property));
}

/// <summary>Validates a request against its <see cref="FormFieldAttribute"/>s.</summary>
public static class FormFields
{
    private static readonly ConcurrentDictionary<Type, IReadOnlyList<(FormFieldAttribute Asks, PropertyInfo Property)>> FieldsByType = new();
    private static readonly MethodInfo Clone = typeof(object).GetMethod(nameof(MemberwiseClone), BindingFlags.Instance | BindingFlags.NonPublic)!;

    /// <summary>The fields of a request type, in their order; empty when it asks for none.</summary>
    public static IReadOnlyList<(FormFieldAttribute Asks, PropertyInfo Property)> ListFields(Type request) => FieldsByType.GetOrAdd(request, type => [
                .. type.GetConstructors()
                    .SelectMany(constructor => constructor.GetParameters())
                    .Where(parameter => parameter.IsDefined(typeof(FormFieldAttribute)))
                    .Select(parameter => (parameter.GetCustomAttribute<FormFieldAttribute>()!.ResolveFor(parameter.Name!), type.GetProperty(parameter.Name!)!)),
                // The properties of an entity say what its fields are, but an entity is no request.
                .. type.GetProperties()
                    .Where(property => property.IsDefined(typeof(FormFieldAttribute)) && !type.IsAssignableTo(typeof(IVersioned)))
                    .Select(property => (property.GetCustomAttribute<FormFieldAttribute>()!.ResolveFor(property.Name), property)),
            ]);

    /// <summary>What is missing, too long or out of bounds, each beside its field; null when nothing is.</summary>
    /// <param name="request">What was sent.</param>
    /// <param name="today">The day in Beijing; needed when the request has a day with bounds.</param>
    /// <exception cref="ArgumentNullException">It has such a day, and today was not given.</exception>
    public static Refusal? Validate(object request, DateOnly? today = null)
    {
        ArgumentNullException.ThrowIfNull(request);
        List<Refusal> faults = [];
        foreach (var (formField, property) in ListFields(request.GetType()))
            if (CheckValue(formField, property.GetValue(request), today) is { } why)
                faults.Add(Refusal.OfField(formField.Code, NameField(property.Name), why));
        return faults.Join();
    }

    /// <summary>Copies a request with its declared texts as they are stored, and adds what does not fit to the faults. An optional text that is null
    /// stays null.</summary>
    /// <param name="at">What the names of its fields begin with, where it is a part of another request.</param>
    public static T ReadRequest<T>(T request, List<Refusal> faults, string at = "")
        where T : class
    {
        var copy = (T)Clone.Invoke(request, null)!;
        foreach (var (formField, property) in ListFields(typeof(T)))
        {
            var (field, value) = (at + NameField(property.Name), property.GetValue(request));
            if (property.PropertyType == typeof(string) && (value is not null || !formField.Optional))
                property.SetValue(copy, ReadText(formField, field, (string?)value, faults));
            else if (CheckValue(formField, value, today: null) is { } why)
                faults.Add(field, why);
        }
        return copy;
    }

    /// <summary>Reads one text by the declaration of the property that stores it.</summary>
    public static string ReadText<TEntity>(string property, string? typed, List<Refusal> faults) =>
        ReadText(FormFieldAttribute.Of(typeof(TEntity), property), NameField(property), typed, faults);

    /// <summary>Gives a text as it is stored, and adds what does not fit to the faults. It is put on one line unless its limit allows several.</summary>
    public static string ReadText(FormFieldAttribute formField, string field, string? typed, List<Refusal> faults)
    {
        if (formField.Phone)
        {
            var number = UserInput.TextOrEmpty(typed);
            if (UserInput.ReadPhone(number).Try(out var phone, out var unread))
                return phone;
            if (number.Length > 0 || !formField.Optional)
                faults.Add(field, formField.Label + unread.Message);
            return "";
        }
        // Word leaves tabs and its own line breaks in what is pasted from it.
        var text = (formField.MaxLength > 200 ? UserInput.Text(typed) : UserInput.Line(typed)).ReplaceLineEndings("\n").Replace('\v', '\n').Replace('\t', ' ');
        if (CheckValue(formField, text, today: null) is { } why)
            faults.Add(field, why);
        if (text.Any(symbol => char.IsControl(symbol) && symbol != '\n'))
            faults.Add(field, $"{formField.Label}含有不可见的控制字符，请重新录入。");
        return text;
    }

    private static string NameField(string property) => char.ToLowerInvariant(property[0]) + property[1..];

    /// <summary>The length limit of an entity's text as a rule, for input that does not come as a request with declared fields.</summary>
    public static Rule<T> BuildLengthRule<TEntity, T>(string property, Func<T, string?> text)
    {
        var formField = FormFieldAttribute.Of(typeof(TEntity), property);
        var field = NameField(property);
        return new(Refusals.Unfit, $"{formField.Label}不超过{formField.MaxLength}个字", "", it => CheckLength(formField, text(it))) { Field = field };
    }

    private static string? CheckLength(FormFieldAttribute formField, object? value) =>
        value is string text && UserInput.Text(text).Length is var length && length > formField.MaxLength
            ? $"{formField.Label}不超过{formField.MaxLength}个字，现为{length}个字。"
            : null;

    /// <summary>An earlier year was typed with too few digits.</summary>
    public const int FirstYear = 1900;

    /// <summary>The message for a day before <see cref="FirstYear"/>.</summary>
    public static string DescribeWrongYear(string label) => $"{label}的年份不正确，请填写四位数字。";

    /// <summary>Why a value does not fit a field, or null.</summary>
    public static string? CheckValue(FormFieldAttribute formField, object? value, DateOnly? today) =>
        value switch
        {
            string text when UserInput.Text(text) is { Length: > 0 } typed => CheckLength(formField, text)
                ?? (
                    formField.Phone && !PersonalText.IsMasked(typed) && !UserInput.ReadPhone(typed).Try(out _, out var why)
                        ? formField.Label + why.Message
                        : null
                ),
            null or string or ICollection { Count: 0 } => formField.Optional ? null : $"请填写{formField.Label}。",
            int or long or decimal or double when !double.IsNaN(formField.Max) => Convert.ToDouble(value, CultureInfo.InvariantCulture) is var number
            && number >= formField.Min
            && number <= formField.Max
                ? null
                : $"{formField.Label}应在{formField.Min}到{formField.Max}之间，请改正。",
            // A day that was left out is in the year 1.
            DateOnly { Year: > 1 and < FirstYear } or DateTimeOffset { Year: > 1 and < FirstYear } => DescribeWrongYear(formField.Label),
            DateOnly day when formField.NotFuture || formField.DaysAhead > 0 => CheckDayBounds(
                formField,
                day,
                today ?? throw new ArgumentNullException(nameof(today))
            ),
            _ => null,
        };

    private static string? CheckDayBounds(FormFieldAttribute formField, DateOnly day, DateOnly today)
    {
        if (formField.NotFuture)
            return day > today ? $"{formField.Label}不能晚于今天，请改正。" : null;
        var last = today.AddDays(formField.DaysAhead);
        return day < today || day > last ? $"{formField.Label}应在今天到{BeijingTime.InChinese(last)}之间，请改正。" : null;
    }
}
