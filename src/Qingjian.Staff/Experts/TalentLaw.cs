using Qingjian.Platform.Core.Law;

namespace Qingjian.Staff.Experts;

/// <summary>The grades of the bureau's own talent and how many of each are aimed at, as <c>law/talent-goals</c> says.</summary>
internal sealed class TalentLaw(IOptions<StorageOptions> storage, TimeProvider clock)
{
    private readonly LawTable<Body> tables = new(storage.Value, "talent-goals");

    public IReadOnlyList<TalentGrade> Grades => Now.Body.TalentGrades;

    public string Source => Now.Document;

    /// <summary>Path of the law file.</summary>
    public string Path => Now.Path;

    private LawVersion<Body> Now => tables.On(BeijingTime.DayOf(clock.GetUtcNow()));

    public string? NameOf(string? code) => Grades.FirstOrDefault(grade => grade.Code == code)?.Name;

    private sealed record Body(IReadOnlyList<TalentGrade> TalentGrades);
}

internal sealed record TalentGrade(string Code, string Name, int GoalPeople);
