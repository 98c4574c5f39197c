namespace Qingjian.Platform.Operations.Health.Alarms;

/// <summary>One faulty part, however many programs say so.</summary>
/// <param name="Part">The gravest that is said of it.</param>
/// <param name="Programs">Those whose own part it is.</param>
internal sealed record Trouble(HealthPart Part, IReadOnlyList<string> Programs)
{
    /// <summary>What a silent program last said of the house is for the others to say. Its own disk is full until it says otherwise.</summary>
    public static Dictionary<string, Trouble> In(IEnumerable<ProgramReport> reports, DateTimeOffset now) =>
        reports
            .SelectMany(report => report.Lasting.Where(part => !part.OfHouse || !report.IsSilent(now)), (report, part) => (report.Machine, Part: part))
            .GroupBy(said => said.Part.Name)
            .ToDictionary(
                same => same.Key,
                same => new Trouble(same.MaxBy(said => said.Part.Grave).Part, [.. same.Where(said => !said.Part.OfHouse).Select(said => said.Machine)])
            );
}
