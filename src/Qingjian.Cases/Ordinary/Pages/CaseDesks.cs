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

    private static readonly (string Desk, Permission Duty, CaseRoleKind Role)[] Desks =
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
        /// <summary>Whether the legal review falls to the chair of the hearing, because nobody else can do it.</summary>
        internal bool ChairReviews { get; init; }

        /// <summary>One or two people's names, or else the name of the role.</summary>
        public string DescribeHolders(string desk) => Names[desk] is { Count: 1 or 2 } few ? string.Join('或', few) : desk;
    }

    public async Task<Staff> LoadStaff(Case caseFile, CancellationToken ct)
    {
        var posts = (await officials.ListPosts(ct)).Where(post => caseFile.Division.StartsWith(post.Division, StringComparison.Ordinal)).ToList();
        var voters = await meeting.ListEligible(caseFile, posts, db.Today, ct);
        return new(
            Desks.ToDictionary(each => each.Desk, IReadOnlyList<string> (each) => ListHolders(each.Duty, each.Role).ConvertAll(post => post.Name)),
            [.. voters.Select(each => new Head(each.PersonId, each.Name, each.JobTitle, each.Organisation.Id == caseFile.Agency.Id))],
            [
                .. ListEligiblePosts(Permission.LegalReview, CaseRoleKind.HearingChair)
                    .Where(post => !caseFile.Roles.Exists(held => held.PersonId == post.PersonId && held.Role == CaseRoleKind.WithdrawnFromHearing))
                    .OrderByDescending(post => post.Division.Length)
                    .DistinctBy(post => post.PersonId)
                    .Select(post => new Chair(post.PersonId, post.Name)),
            ]
        )
        {
            ChairReviews = ListHolders(Permission.LegalReview, CaseRoleKind.LegalReviewer).Exists(post => post.PersonId == caseFile.Hearing?.ChairId),
        };

        List<Caller> ListEligiblePosts(Permission permission, CaseRoleKind role) =>
            posts.FindAll(post => post.May(permission) && CaseSeparation.Check(caseFile.Roles, post.PersonId, role) is null);

        List<Caller> ListHolders(Permission permission, CaseRoleKind role)
        {
            var eligible = ListEligiblePosts(permission, role);
            var nearest = eligible.Max(post => (int?)post.Division.Length);
            var nearestPosts = eligible.Where(post => post.Division.Length == nearest).DistinctBy(post => post.PersonId).ToList();
            // Leaves out the hearing's chair, who would otherwise review their own hearing. No article forbids that, so the chair stays if the bureau has
            // nobody else.
            if (role == CaseRoleKind.LegalReviewer && nearestPosts.Count > 1)
                nearestPosts.RemoveAll(post => post.PersonId == caseFile.Hearing?.ChairId);
            return nearestPosts;
        }
    }
}
