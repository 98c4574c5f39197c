using Qingjian.Platform.Core.Access;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Access;

/// <summary>Whom a caller stands for, and what he may see and do.</summary>
public sealed class CallerTests
{
    private static Caller In(Role role, string division = "6110", string? enterprise = null) =>
        new("p1", "张三", $"post-{role}", "岗位", role, null, division, enterprise, null);

    [Fact]
    public void A_person_is_known_by_his_id_and_by_the_one_before_his_account_was_joined()
    {
        var (plain, joined) = (In(Role.EnforcementOfficer), In(Role.EnforcementOfficer) with { FormerPersonId = "p0" });
        string?[] ids = ["p1", "p0", "p2", null];
        ids.Select(id => (plain.Is(id), plain.IsAmong([id]))).ShouldBe([(true, true), (false, false), (false, false), (false, false)]);
        ids.Select(id => (joined.Is(id), joined.IsAmong([id]))).ShouldBe([(true, true), (true, true), (false, false), (false, false)]);
    }

    [Fact]
    public void The_system_may_do_all_nobody_nothing_and_a_key_only_what_it_was_granted()
    {
        var all = Enum.GetValues<Permission>();
        all.Where(Caller.System.May).ShouldBe(all);
        all.Where(Caller.Nobody.May).ShouldBeEmpty();
        (Caller.Nobody.Sees("e1"), Caller.Nobody.Sees(null)).ShouldBe((false, false));
        all.Where((In(Role.BureauLeader) with { Granted = Permissions.Set(Permission.ReadOrders) }).May).ShouldBe([Permission.ReadOrders]);
    }

    [Fact]
    public void Joined_posts_read_together_and_each_acts_with_its_own_permissions()
    {
        var alone = In(Role.EnforcementOfficer);
        var officer = alone with { Posts = [new("legal", "法制", Role.LegalReviewer, "o2"), new(alone.PostId, "岗位", Role.EnforcementOfficer, null)] };
        static (bool, bool) Powers(Caller caller) => (caller.May(Permission.Inspect), caller.May(Permission.LegalReview));
        (Powers(officer), Powers(officer.InAllPosts()), Powers(alone.InAllPosts())).ShouldBe(((true, false), (true, true), (true, false)));
        officer.InAllPosts().InEachPost().Select(Powers).ShouldBe([(true, false), (false, true)]);
        officer.InPostThat(post => post.May(Permission.LegalReview)).OrganisationId.ShouldBe("o2");
        officer.InPostThat(post => post.May(Permission.DecideCases)).PostId.ShouldBe(alone.PostId);
        alone.InEachPost().ShouldBe([alone]);
        (alone with { Posts = [officer.Posts[0]] }).InEachPost().Single().Role.ShouldBe(Role.LegalReviewer);
    }

    [Fact]
    public void A_user_of_an_enterprise_sees_and_names_only_his_own()
    {
        var (user, officer) = (In(Role.Enterprise, enterprise: "e1"), In(Role.EnforcementOfficer));
        (user.Sees("e1"), user.Sees("e2"), user.Sees(null), officer.Sees("e2")).ShouldBe((true, false, false, true));
        (user.ResolveEnterprise("e2"), officer.ResolveEnterprise("e2")).ShouldBe(("e1", "e2"));
        (user.Signs, In(Role.EnterpriseClerk, enterprise: "e1").Signs, officer.Signs).ShouldBe((true, false, true));
    }

    [Fact]
    public void Somebody_with_several_enterprises_sees_those_in_their_common_area_and_signs_only_if_he_may_for_each()
    {
        var (first, second) = (In(Role.Enterprise, "611002", "e1"), In(Role.EnterpriseClerk, "611021", "e2"));
        var both = Caller.Of([first, second]);
        (both.Division, both.DivisionCode, both.Signs, Caller.Of([first]).Signs).ShouldBe(("6110", "611000", false, true));
        (both.Sees("e1"), both.Sees("e2"), both.Sees("e3"), both.Sees(null)).ShouldBe((true, true, false, false));
        (both.For("e2"), both.For("e3"), both.ResolveEnterprise("e2")).ShouldBe((second, both, "e2"));
        Caller.Of([second, first]).May(Permission.SignStatements).ShouldBeTrue();
    }

    [Theory]
    [InlineData("000000", "")]
    [InlineData("610000", "61")]
    [InlineData("611000", "6110")]
    [InlineData("611002", "611002")]
    [InlineData("611002100", "611002100")]
    [InlineData("611002000", "611002000")]
    [InlineData("611002100000", "611002100")]
    [InlineData("611002100200", "611002100200")]
    public void An_area_reaches_as_far_as_the_levels_of_its_code_GB_T_2260(string division, string prefix) => DivisionScope.Prefix(division).ShouldBe(prefix);

    [Fact]
    public void A_county_lies_in_its_city() => DivisionScope.CityOf("611021").ShouldBe("611000");

    private static IEnumerable<Role> ListRoles(Func<Caller, bool> holds) => Enum.GetValues<Role>().Where(role => holds(In(role)));

    // The sweeps hold the routes against the table of roles. This holds the table against the separation of duties.
    [Theory]
    [InlineData(Permission.ApproveFiling, Role.BureauLeader)]
    [InlineData(Permission.DecideCases, Role.BureauLeader)]
    [InlineData(Permission.ManageSeals, Role.BureauLeader)]
    [InlineData(Permission.DispatchTasks, Role.EnforcementLead)]
    [InlineData(Permission.Inspect, Role.EnforcementOfficer)]
    [InlineData(Permission.InvestigateCases, Role.EnforcementOfficer)]
    [InlineData(Permission.ReviewCases, Role.CaseReviewer)]
    [InlineData(Permission.LegalReview, Role.LegalReviewer)]
    [InlineData(Permission.ConfirmRules, Role.LegalReviewer)]
    [InlineData(Permission.ExportIdentities, Role.LegalReviewer)]
    [InlineData(Permission.SendCommands, Role.MonitoringEngineer)]
    [InlineData(Permission.ManageSettings, Role.SystemAdministrator)]
    [InlineData(Permission.ManagePeople, Role.SecurityAdministrator)]
    [InlineData(Permission.ReadAudit, Role.AuditAdministrator)]
    [InlineData(Permission.SignStatements, Role.Enterprise)]
    public void A_decisive_permission_belongs_to_one_role(Permission permission, Role role) => ListRoles(caller => caller.May(permission)).ShouldBe([role]);

    [Fact]
    public void Only_the_bureau_and_its_superiors_read_cases_and_the_superiors_write_nothing()
    {
        ListRoles(caller => caller.May(Permission.ReadCases)).ShouldBe(Enum.GetValues<Role>().Where(JoinedPost.CanJoin).Append(Role.SuperiorReader), true);
        Permissions
            .Of(Role.SuperiorReader)
            .Where(each => !$"{each}".StartsWith("Read", StringComparison.Ordinal))
            .ShouldBe([Permission.SignedIn, Permission.FindSources], true);
        ListRoles(caller => caller.SeesPlannedVisits).ShouldBe([Role.BureauLeader, Role.EnforcementLead]);
        ListRoles(caller => caller.SeesOnlyOwnReports).ShouldBe([Role.GridWorker]);
    }

    [Fact]
    public void Those_from_outside_hold_only_what_their_part_needs()
    {
        ListRoles(caller => caller.IsOutside)
            .Select(role => $"{role}: {string.Join(' ', Permissions.Of(role).Except([Permission.SignedIn]).Order())}")
            .ShouldBe([
                "Police: ReadTransfers AnswerTransfers",
                "Prosecutor: ReadTransfers SuperviseTransfers",
                "ThirdParty: ReportFindings ReadFindings",
                "GuestOfficer: JoinCampaigns",
            ]);
        ListRoles(caller => caller.KnowsThresholds).Intersect([Role.Enterprise, Role.EnterpriseClerk, Role.GridWorker]).ShouldBeEmpty();
    }

    [Fact]
    public void A_clerk_writes_only_complaints_clues_sources_and_forms_from_above() =>
        Permissions
            .Of(Role.OfficeClerk)
            .Except(Permissions.Of(Role.SuperiorReader))
            .ShouldBe(
                [Permission.RegisterComplaints, Permission.TakeComplaints, Permission.RegisterClues, Permission.KeepSources, Permission.FillForms],
                ignoreOrder: true
            );

    [Fact]
    public void An_officer_imports_no_complaints() => Permissions.Of(Role.EnforcementOfficer).ShouldNotContain(Permission.RegisterComplaints);
}
