using Qingjian.Matters.Draws;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Registry.Contract;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Draws;

/// <summary>Who steps in where inspectors are few.</summary>
public sealed class DrawScheduleTests
{
    private static readonly DateOnly First = new(2026, 11, 2);

    [Theory]
    [InlineData("early free", "partner", "free")]
    [InlineData("gone early", "partner", "early")]
    [InlineData("early", "late", "")]
    [InlineData("early late free", "", "late free")]
    [InlineData("early gone free", "", "early free")]
    [InlineData("early late", "", "")]
    [InlineData("free", "gone", "free")]
    public void A_substitute_shares_a_day_with_his_partner(string reserve, string staying, string coming) =>
        (Schedule([], "").FindSubstitutes(People(reserve), People(staying), "firm", "611002") ?? []).ShouldBe(People(coming));

    [Theory]
    [InlineData("late partner", "late partner free", nameof(DrawRemedy.Inspector))]
    [InlineData("late partner", "late partner", nameof(DrawRemedy.Replan))]
    [InlineData("gone partner", "gone partner", nameof(DrawRemedy.ByHand))]
    [InlineData("", "free partner", nameof(DrawRemedy.Inspector))]
    [InlineData("", "free", nameof(DrawRemedy.ByHand))]
    public void Only_a_remedy_that_can_work_is_offered(string crew, string listed, string remedy)
    {
        var task = new FieldTask
        {
            Id = "task",
            Number = "1",
            ThreadId = "task",
            Title = "",
            Facts = "",
            Element = "other",
            Target = "",
            Division = "611002",
            Place = "",
            InitiatedBy = "",
            InitiatedByName = "",
            State = crew.Length > 0 ? TaskState.Accepted : TaskState.Triaged,
            VisitOn = First,
            DrawnCrew = People(crew),
            Crew = [.. People(crew).Select(person => new CrewMember(person, person, "", ""))],
        };
        Schedule([task], listed).ListCauses().ShouldHaveSingleItem().Remedy.ToString().ShouldBe(remedy);
    }

    private static string[] People(string names) => names.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    // Of two days, "early" can go on the first, "late" on the second, "gone" on neither and all others on both.
    private static DrawSchedule Schedule(FieldTask[] tasks, string listed) =>
        new()
        {
            Today = First,
            Now = default,
            Days = [First, First.AddDays(1)],
            Tasks = tasks,
            Booked = [],
            Firms = new Dictionary<string, SourceEnterprise>(),
            Exempt = new HashSet<string>(),
            Recused = Array.Empty<string>().ToLookup(person => ("firm", person)),
            IsCapped = (_, _) => false,
            Listed = _ => People(listed).Select(person => (new NumberedInspector(person, person, person), false)),
            Hindered = (person, _, day) =>
                person switch
                {
                    "early" when day > First => new Hindrance(HindranceKind.Barred, "借调"),
                    "late" when day == First => new Hindrance(HindranceKind.Leave, "请假"),
                    "gone" => new Hindrance(HindranceKind.Left, "离岗"),
                    _ => null,
                },
        };
}
