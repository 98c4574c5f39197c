using Qingjian.Matters.Contract;
using Qingjian.Staff.Library;

namespace Qingjian.Staff.Experts.Invitations;

/// <summary>邀请专家: by whoever has a part in the case or task, or leads or reviews the work of its area.</summary>
internal sealed class InviteExpert(StaffDb db, IEnumerable<IAdvisable> matters, IOfficers officers, GuideFiles guideFiles, Workflow<ExpertInvitation> workflow)
{
    internal sealed record Request(
        string MatterId,
        [FormField("专家")] string ExpertId,
        [FormField("咨询的问题", MaxLength = 2000, Hint = "专家可查看案由、此处的问题和材料；邀请不会扩大其查阅案卷的权限。")] string Question,
        [FormField("希望答复的日期", DaysAhead = 365, Code = "invitation-until")] DateOnly Until,
        [FormField("给专家的材料", Optional = true)] IReadOnlyList<string>? FileIds = null
    );

    internal sealed record Invited(string Id);

    public static Task<Outcome<Invited>> Handle(Request request, InviteExpert inviting, CancellationToken ct) => inviting.Invite(request, ct);

    public async Task<AdvisedMatter?> FindMatter(string id, CancellationToken ct)
    {
        foreach (var kind in matters)
            if (await kind.Find(id, ct) is { } matter)
                return matter;
        return null;
    }

    /// <summary>Why the caller may not invite an expert to the matter; null when the caller may.</summary>
    public Refusal? Guard(AdvisedMatter matter)
    {
        var caller = db.Caller;
        var isLeadOrReviewer = caller.May(Permission.DispatchTasks) || caller.May(Permission.DecideCases) || caller.May(Permission.LegalReview);
        return !matter.Division.StartsWith(caller.Division, StringComparison.Ordinal) || !(isLeadOrReviewer || caller.IsAmong(matter.Handlers))
                ? Refusal.Of("invitation-who", "专家由承办人、法制审核人员或负责人邀请。")
            : matter.Open ? null
            : Refusal.Of("invitation-ended", "该事项已经办结，不能再邀请专家。");
    }

    private async Task<Outcome<Invited>> Invite(Request request, CancellationToken ct)
    {
        if (await FindMatter(request.MatterId, ct) is not { } matter)
            return Refusal.NotFound;
        if ((Guard(matter) ?? FormFields.Validate(request, db.Today)) is { } fault)
            return fault;
        var today = db.Today;
        if (await db.Set<Expert>().AsNoTracking().FirstOrDefaultAsync(e => e.Id == request.ExpertId && e.State == ExpertState.Listed, ct) is not { } expert)
            return Refusal.OfField("invitation-unlisted", "expertId", "请选择在库的专家。");
        var colleague = expert.PersonId is null
            ? null
            : (await officers.ListColleagues(expert.Division, ct)).FirstOrDefault(c => c.PersonId == expert.PersonId);
        if ((await CheckExpertEligible(expert, colleague, matter, ct) ?? await CheckEarlierInvitations(expert, matter, ct)) is { } refusal)
            return refusal;
        if (!(await guideFiles.ResolveFiles(request.FileIds, [], "fileIds", ct)).Try(out var material, out var why))
            return why;
        var invitation = new ExpertInvitation
        {
            Id = NewId.Make(),
            Division = matter.Division,
            Guests = NameList.Of(colleague is null ? [] : [colleague.PersonId]),
            MatterId = matter.Id,
            Matter = matter.Title,
            MatterPath = matter.Path,
            ExpertId = expert.Id,
            ExpertName = expert.Name,
            ExpertUnit = expert.Unit,
            PersonId = expert.PersonId,
            PersonDivision = colleague?.Organisation.Division,
            Question = UserInput.Text(request.Question),
            Material = material,
            InviterId = db.Caller.PersonId,
            InviterName = db.Caller.Name,
            InvitedAt = db.Now,
            DueAt = BeijingTime.EndOf(request.Until),
        };
        await workflow.Commit(invitation, workflow.BeginCreate(invitation, "invite", $"邀请专家{expert.Name}", ct));
        return new Invited(invitation.Id);
    }

    private async Task<Refusal?> CheckExpertEligible(Expert expert, PersonCard? colleague, AdvisedMatter matter, CancellationToken ct) =>
        expert.PersonId is not { } person ? null
        : colleague is null ? Refusal.OfField("invitation-left", "expertId", $"{expert.Name}已不在本市任职，请另选专家，并请负责人更新专家库。")
        : db.Caller.Is(person) || matter.Handlers.Contains(person)
            ? Refusal.OfField("invitation-handler", "expertId", $"{expert.Name}参与办理该事项，不能再以专家身份出具意见，请另选专家。")
        : matter.Interested.Contains(person) ? Refusal.OfField("invitation-interest", "expertId", $"{expert.Name}申报过与该企业有利害关系，请另选专家。")
        : await db.IsSealedFrom(matter.Id, person, ct) ? Refusal.OfField("invitation-sealed", "expertId", $"这是保密案件，请先将{expert.Name}加入专案组。")
        : null;

    // Also matches by person, because a colleague may be in the pools of several areas.
    private async Task<Refusal?> CheckEarlierInvitations(Expert expert, AdvisedMatter matter, CancellationToken ct)
    {
        var earlierStates = await db.Set<ExpertInvitation>()
            .Where(each => each.MatterId == matter.Id && (each.ExpertId == expert.Id || (each.PersonId != null && each.PersonId == expert.PersonId)))
            .Select(each => each.State)
            .ToListAsync(ct);
        return earlierStates.Contains(InvitationState.Recused)
                ? Refusal.OfField("invitation-recused", "expertId", $"{expert.Name}已就该事项申明回避，请另选专家。")
            : earlierStates.Exists(state => state is InvitationState.Invited or InvitationState.Accepted)
                ? Refusal.OfField("invitation-open", "expertId", $"对{expert.Name}的上一次邀请尚未结束，请等待其答复，或先撤回。")
            : null;
    }
}
