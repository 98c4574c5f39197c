namespace Qingjian.Judgement.AlarmConditions;

/// <summary>Validates an alarm condition that a user wrote.</summary>
public static class AlarmRuleFaults
{
    private const int MaxLevels = 3,
        MaxLeaves = 12,
        MaxDepth = 3,
        MaxDays = 7,
        MaxMinutes = MaxDays * 24 * 60;

    /// <summary>Returns the first fault, or null. The caller has to check that the factors exist.</summary>
    public static Refusal? Validate(AlarmRule rule)
    {
        ArgumentNullException.ThrowIfNull(rule);
        if (rule.Levels.Count is < 1 or > MaxLevels)
            return Refusal.OfField("alarm-levels", "levels", $"报警条件须有1到{MaxLevels}级，例如提示、预警、报警。");
        if (rule.Levels.Select(level => level.Name.Trim()).Distinct().Count() != rule.Levels.Count)
            return Refusal.OfField("alarm-levels", "levels", "各级的名称不能相同。");
        foreach (var level in rule.Levels)
            if (Validate(level) is { } fault)
                return fault;
        if (rule.Repeat is { } repeat && (repeat.EveryMinutes is < 5 or > MaxMinutes || repeat.Most is < 1 or > 100))
            return Refusal.OfField("alarm-repeat", "repeat", $"重复报警的间隔为5分钟到{MaxDays}天，次数为1到100次。");
        if (rule.Schedule is { } schedule && (!Enum.IsDefined(schedule.Days) || schedule.Weekdays.Any(day => day is < 1 or > 7)))
            return Refusal.OfField("alarm-schedule", "schedule", "值守时段的星期为1（周一）到7（周日），日历为每天、工作日或休息日。");
        return null;
    }

    private static Refusal? Validate(AlarmLevel level)
    {
        var name = level.Name.Trim();
        if (name.Length is < 1 or > 10)
            return Refusal.OfField("alarm-levels", "levels", "每一级须有名称，最多10个字。");
        if (level.Colour is not ("blue" or "yellow" or "orange" or "red"))
            return Refusal.OfField("alarm-colour", "levels", $"“{name}”的颜色须为蓝、黄、橙、红之一。");
        if (level.HoldMinutes is < 0 or > MaxMinutes || level.ClearMinutes is < 0 or > MaxMinutes)
            return Refusal.OfField("alarm-duration", "levels", $"“{name}”的持续时间和解除时间为0到{MaxDays}天。");
        if (GetDepth(level.When) > MaxDepth || level.When.Leaves().Count() > MaxLeaves)
            return Refusal.OfField("alarm-tree", "levels", $"“{name}”的条件最多{MaxDepth}层、{MaxLeaves}项，请拆成几个报警条件。");
        return level.When.SelfAndDescendants().Select(term => Validate(term, name)).FirstOrDefault(fault => fault is not null);
    }

    private static Refusal? Validate(AlarmTerm term, string name)
    {
        if (
            !Enum.IsDefined(term.Kind)
            || !Enum.IsDefined(term.Period)
            || !Enum.IsDefined(term.Value)
            || !Enum.IsDefined(term.Comparison)
            || !Enum.IsDefined(term.Measure)
        )
            return Refusal.OfField("alarm-term", "levels", $"“{name}”中有无法识别的条件，请重新选择。");
        switch (term.Kind)
        {
            case AlarmTermKind.All or AlarmTermKind.Any:
                return term.Terms.Count == 0 ? Refusal.OfField("alarm-term-empty", "levels", $"“{name}”中有一组条件为空，请添加条件或删去该组。") : null;
            case AlarmTermKind.NoData:
                return term.Minutes is < 1 or > MaxMinutes ? Refusal.OfField("alarm-silence", "levels", $"“{name}”的无数据时间为1分钟到{MaxDays}天。") : null;
        }
        if (term.Terms.Count > 0)
            return Refusal.OfField("alarm-term", "levels", $"“{name}”的比较条件中不能再有条件。");
        if (term.Factor.Trim().Length == 0)
            return Refusal.OfField("alarm-factor", "levels", $"请为“{name}”的每个比较选择监测因子。");
        if (term.Measure != AlarmMeasure.Number && term.Number is <= 0 or > 1000)
            return Refusal.OfField("alarm-number", "levels", $"“{name}”的限值百分比须大于0、不超过1000。");
        if (term.Clear is { } clear && (term.IsUpward() ? clear > term.Number : clear < term.Number))
            return Refusal.OfField("alarm-clear", "levels", $"“{name}”的解除值{(term.IsUpward() ? "不能高于" : "不能低于")}触发值，否则触发后会立即解除。");
        return null;
    }

    private static int GetDepth(AlarmTerm term) => 1 + term.Terms.Select(GetDepth).DefaultIfEmpty(0).Max();
}
