using Qingjian.Staff.Training.Sessions;

namespace Qingjian.Staff.Experts;

/// <summary>What the page of one expert reads, beside his invitations.</summary>
internal static class ReadExpert
{
    internal sealed record View(
        string Id,
        string? PersonId,
        string Name,
        string Unit,
        string JobTitle,
        string OfficePhone,
        IReadOnlyList<ExpertRole> Roles,
        IReadOnlyList<ExpertField> Fields,
        string? Grade,
        string About,
        ExpertState State
    );

    public static View ToView(Expert e) => new(e.Id, e.PersonId, e.Name, e.Unit, e.JobTitle, e.OfficePhone, e.Roles, e.Fields, e.Grade, e.About, e.State);

    /// <summary>A session records an outside trainer by name only.</summary>
    public static async Task<Outcome<List<ListTrainingSessions.Row>>> ListSessions([ById<StaffDb>] Expert expert, StaffDb db, CancellationToken ct)
    {
        var taughtSessions = db.TrainingSessions.Where(s => s.TrainerId == expert.PersonId && (s.TrainerId != null || s.TrainerName == expert.Name));
        return await taughtSessions.OrderByDescending(s => s.StartsAt).Select(ListTrainingSessions.Definition.View).ToListAsync(ct);
    }
}
