namespace Qingjian.Matters.CrossChecks.Settings;

/// <summary>A formula that may be empty for a row, with what the row lacks then.</summary>
internal sealed record PlanGap(string Formula, string Reason);

/// <summary>A value of a plan, as a formula of the engine and in words.</summary>
internal sealed record PlanValue(string Formula, PlanKind Kind, string Label)
{
    public string Unit { get; init; } = "";
    public IReadOnlyList<PlanGap> Gaps { get; init; } = [];

    /// <summary>The value was typed, and is the same for all rows.</summary>
    public bool IsTyped { get; init; }

    /// <summary>A date whose time of day counts even at midnight.</summary>
    public bool IsTimed { get; init; }

    /// <summary>A person's name of which only the surname is stored.</summary>
    public bool IsMasked { get; init; }

    /// <summary>Refuses a value that would make all people of one surname the same person.</summary>
    public PlanValue RequireUnmasked() =>
        IsMasked ? throw new FormatException($"“{Label}”只保存了姓，无法区分同姓的人。如需按人对应或计数，请改用人员编号等列。") : this;

    /// <summary>Reads what was typed where a value of this kind is expected.</summary>
    /// <param name="beside">The column that a refusal names.</param>
    public static PlanValue Read(string text, PlanKind kind, string beside)
    {
        var typed = UserInput.Line(text);
        var formula = kind switch
        {
            _ when typed.Length == 0 => throw new FormatException($"请填写与“{beside}”比较或计算的值。"),
            PlanKind.Text => Quote(typed, beside),
            PlanKind.Day => ReadDay(typed) ?? throw new FormatException($"“{beside}”是日期，请填写为2026-01-31或2026-01-31 08:30。"),
            PlanKind.Month => UserInput.ReadEndOfMonth(typed) is { } day
                ? $"{(day.Year * 12) + day.Month - 1}"
                : throw new FormatException($"“{beside}”是月份，请填写为2026-01。"),
            PlanKind.Number => ReadNumber(typed) ?? throw new FormatException($"“{beside}”需要数字，“{typed}”不是可用的数字。"),
            _ => throw new FormatException($"“{beside}”只能与另一列比较，请选择列。"),
        };
        return new(formula, kind, typed) { IsTyped = true, IsTimed = kind == PlanKind.Day && UserInput.HasTimeOfDay(typed) };
    }

    public static string Quote(string typed, string beside) =>
        typed.Length > 200 || Regex.IsMatch(typed, @"[\\\p{C}]")
            ? throw new FormatException($"与“{beside}”比较的文字不能超过200字，也不能含有反斜线或表情符号。")
            : Comparing.Formula.Quote(typed);

    private static string? ReadNumber(string typed) =>
        UserInput.ReadNumber(typed.TrimEnd('%', '％')).Try(out var number, out _) && Math.Abs(number) < 1e11m
            ? $"({(typed[^1] is '%' or '％' ? number / 100 : number).ToString("0.#########", CultureInfo.InvariantCulture)})"
            : null;

    private static string? ReadDay(string typed) =>
        !UserInput.HasTimeOfDay(typed) ? (UserInput.ReadDay(typed).Try(out var day, out _) ? $"{day.DayNumber}" : null)
        : UserInput.ReadMoment(typed).Try(out var at, out _) ? $"({DateOnly.FromDateTime(at).DayNumber} + {(int)at.TimeOfDay.TotalSeconds} / 86400)"
        : null;
}
