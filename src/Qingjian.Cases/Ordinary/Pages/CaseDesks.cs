using Qingjian.Cases.Ordinary.DecisionStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Platform.Documents.OfficialSeals.Seals;

namespace Qingjian.Cases.Ordinary.Pages;

/// <summary>Finds who can take the steps of a case that its officers do not take.</summary>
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
    /// <param name="Own">Whether the person is a head of the agency in whose name the case is decided.</param>
    internal sealed record Head(string PersonId, string Name, string Title, bool Own);

    /// <summary>Somebody who may chair the hearing, and has the post that it takes to enter its minutes.</summary>
    internal sealed record Chair(string PersonId, string Name);

    /// <param name="Names">By the name that a goal gives each role: the people who hold that role for the case, at the nearest level only. Empty where nobody
    /// does.</param>
    internal sealed record Staff(IReadOnlyDictionary<string, IReadOnlyList<string>> Names, IReadOnlyList<Head> Voters, IReadOnlyList<Chair> Chairs)
    {
        /// <summary>One or two people's names, or else the name of the role.</summary>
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
            // Leaves out the hearing's chair, who would otherwise review their own hearing. No article forbids that, so the chair stays if the bureau has
            // nobody else.
            if (role == CaseRoleKind.LegalReviewer && near.Count > 1)
                near.RemoveAll(post => post.PersonId == caseFile.Hearing?.ChairId);
            return near.ConvertAll(post => post.Name);
        }
    }
}
