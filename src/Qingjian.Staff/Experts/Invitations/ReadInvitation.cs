using Qingjian.Staff.Library;

namespace Qingjian.Staff.Experts.Invitations;

/// <summary>The data for the page of an invitation, and for the page of its case or task.</summary>
internal static class ReadInvitation
{
    internal sealed record View(
        string Id,
        string Division,
        string Matter,
        string MatterPath,
        string ExpertId,
        string ExpertName,
        string ExpertUnit,
        bool Outside,
        string Question,
        IReadOnlyList<GuideFile> Material,
        string InviterName,
        DateTimeOffset DueAt,
        string? Opinion,
        IReadOnlyList<GuideFile> Enclosures,
        DateTimeOffset? GivenAt,
        InvitationState State
    );

    internal sealed record OfMatter(bool MayInvite, IReadOnlyList<View> Invitations);

    public static View ToView(ExpertInvitation i) =>
        new(
            i.Id,
            i.Division,
            i.Matter,
            i.MatterPath,
            i.ExpertId,
            i.ExpertName,
            i.ExpertUnit,
            i.PersonId is null,
            i.Question,
            i.Material,
            i.InviterName,
            i.DueAt,
            i.Opinion,
            i.Enclosures,
            i.GivenAt,
            i.State
        );

    public static async Task<Outcome<OfMatter>> ListForMatter(string id, StaffDb db, InviteExpert inviting, CancellationToken ct)
    {
        if (await inviting.FindMatter(id, ct) is not { } matter)
            return Refusal.NotFound;
        var found = await db.Set<ExpertInvitation>().AsNoTracking().Where(each => each.MatterId == id).OrderBy(each => each.InvitedAt).ToListAsync(ct);
        return new OfMatter(inviting.Guard(matter) is null, found.ConvertAll(ToView));
    }

    public static async Task<Outcome<FileStreamHttpResult>> DownloadFile(
        string id,
        string fileId,
        StaffDb db,
        GuideFiles guideFiles,
        HttpContext http,
        CancellationToken ct
    )
    {
        var invitation = await db.Set<ExpertInvitation>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct);
        return await guideFiles.Show(invitation?.Material.Concat(invitation.Enclosures), fileId, http, ct);
    }
}
