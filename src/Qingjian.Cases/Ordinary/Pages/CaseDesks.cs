using Qingjian.Cases.Ordinary.DecisionStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Platform.Documents.OfficialSeals.Seals;

namespace Qingjian.Cases.Ordinary.Pages;

/// <summary>Who can take the steps of a case that are not its officers'.</summary>
internal sealed class CaseDesks(MattersDb db, IOfficials officials, HeadsMeeting meeting)
{
    public const string Heads = "局领导",
        Legal = "法制审核人员",
        Reviewer = "案件审查人员",
        UnitHead = "承办机构负责人";

    private static readonly (string Desk, Permission Duty, CaseRoleKind Role)[] All =
    [
        (UnitHead, Permission.DispatchTasks, CaseRoleKind.FilingApprover),
        (Reviewer, Permission.ReviewCases, CaseRoleKind.Reviewer),
        (Legal, Permission.LegalReview, CaseRoleKind.LegalReviewer),
        (Heads, Permission.DecideCases, CaseRoleKind.Decider),
    ];

    /// <summary>Somebody who may vote in a discussion.</summary>
    /// <param name="Own">He is a head of the agency in whose name the case is decided.</param>
    internal sealed record Head(string PersonId, string Name, string Title, bool Own);

    /// <summary>Somebody who may chair the hearing, and has the post that it takes to enter its minutes.</summary>
    internal sealed record Chair(string PersonId, string Name);

    /// <param name="Names">By what a goal calls each desk: those who hold it for the case, the nearest level alone. Empty where nobody does.</param>
    internal sealed record Staff(IReadOnlyDictionary<string, IReadOnlyList<string>> Names, IReadOnlyList<Head> Voters, IReadOnlyList<Chair> Chairs)
    {
        /// <summary>One or two names, or else the desk.</summary>
        public string Of(string desk) => Names[desk] is { Count: 1 or 2 } few ? string.Join('或', few) : desk;
    }

    public async Task<Staff> Of(Case caseFile, CancellationToken ct)
    {
        var posts = (await officials.Posts(ct)).Where(post => caseFile.Division.StartsWith(post.Division, StringComparison.Ordinal)).ToList();
        var voters = await meeting.Eligible(caseFile, posts, db.Today, ct);
        return new(
            All.ToDictionary(each => each.Desk, each => Holding(each.Duty, each.Role)),
            [.. voters.Select(each => new Head(each.PersonId, each.Name, each.JobTitle, each.Organisation.Id == caseFile.Agency.Id))],
            [
                .. Fit(Permission.LegalReview, CaseRoleKind.HearingChair)
                    .Where(post => !caseFile.Roles.Exists(held => held.PersonId == post.PersonId && held.Role == CaseRoleKind.WithdrawnFromHearing))
                    .OrderByDescending(post => post.Division.Length)
                    .DistinctBy(post => post.PersonId)
                    .Select(post => new Chair(post.PersonId, post.Name)),
            ]
        );

        List<Caller> Fit(Permission permission, CaseRoleKind role) =>
            posts.FindAll(post => post.May(permission) && CaseSeparation.Check(caseFile.Roles, post.PersonId, role) is null);

        IReadOnlyList<string> Holding(Permission permission, CaseRoleKind role)
        {
            var fit = Fit(permission, role);
            var nearest = fit.Max(post => (int?)post.Division.Length);
            var near = fit.Where(post => post.Division.Length == nearest).DistinctBy(post => post.PersonId).ToList();
            // The chair would review his own hearing. No article forbids it, so he does where his bureau has nobody else.
            if (role == CaseRoleKind.LegalReviewer && near.Count > 1)
                near.RemoveAll(post => post.PersonId == caseFile.Hearing?.ChairId);
            return near.ConvertAll(post => post.Name);
        }
    }
}
