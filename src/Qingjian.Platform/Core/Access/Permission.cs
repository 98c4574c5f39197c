using System.Collections.Frozen;

namespace Qingjian.Platform.Core.Access;

/// <summary>A permission. Every endpoint requires exactly one, or declares that it is open.</summary>
public enum Permission
{
    /// <summary>Anything that only needs a signed-in person: own session, inbox, search (itself scoped).</summary>
    SignedIn,
    ReadSources,
    EditSources,
    ReadReadings,
    ManageMonitors,
    SendCommands,
    ReadVerdicts,
    Rejudge,
    ReviewData,
    ReadDrafts,
    ConfirmRules,
    ReadOrders,
    AnswerOrders,
    CheckOrders,
    ReadDuty,
    StandDuty,
    KeepRoster,
    ReadReports,
    WriteReports,
    ApproveReports,
    MarkData,
    ReadClues,
    RegisterClues,
    TriageClues,
    DispatchTasks,
    HandleTasks,
    Inspect,
    ReadCases,
    ApproveFiling,
    InvestigateCases,
    ReviewCases,
    LegalReview,
    DecideCases,
    ServeDocuments,
    ExecuteDecisions,
    CloseCases,
    StateDefence,
    Publish,

    /// <summary>To read what is prepared for the public and for other authorities, before masking too.</summary>
    ReadPublicity,

    /// <summary>To fetch a file for a credit platform that holds identity numbers.</summary>
    ExportIdentities,
    ReadPeople,
    ManagePeople,
    ManageSettings,
    ReadApiKeys,

    /// <summary>To read the rules by which the program works: law files, dictionaries, time limits, the table of roles.</summary>
    ReadSettings,
    ReadAudit,
    ReadEvidence,

    /// <summary>To sign for an enterprise: without it, what its post states waits for somebody who may.</summary>
    SignStatements,

    /// <summary>To read what the bureau teaches enterprises, in one's own name.</summary>
    TakeLessons,

    /// <summary>To see where the crews of one's area are while they are out, and to speak to them.</summary>
    WatchCrews,

    /// <summary>To draw and score the files of closed cases in which one had no part.</summary>
    ScoreFiles,

    /// <summary>To read transfers to police and prosecutor; these see only what was handed to them.</summary>
    ReadTransfers,

    /// <summary>To answer a transfer for the police, or to enter their answer from its paper.</summary>
    AnswerTransfers,

    /// <summary>To answer a transfer for the prosecutor, or to enter the prosecutor's answer from its paper.</summary>
    SuperviseTransfers,

    /// <summary>To keep quotas, and the files of officers beyond name and certificate.</summary>
    KeepStaffFiles,

    /// <summary>To give courses, set examinations and mark them; only with it are the answers of a question bank read.</summary>
    RunTraining,

    /// <summary>To register, lend, calibrate and scrap equipment.</summary>
    KeepEquipment,

    /// <summary>To maintain the forms of upper platforms, send batches in them, read their receipts, and receive parcels from lower-level
    /// installations.</summary>
    ReportUpward,

    /// <summary>To correct what an upper platform asks for or has refused; without <see cref="ReportUpward"/> only for one's own matters.</summary>
    MendReturns,

    /// <summary>To set up the Excel forms that a higher bureau sends, and to type what the program does not know.</summary>
    FillForms,

    /// <summary>To read the clues that one reported, the tasks that one was given, and the grids. Part of <see cref="ReadClues"/>.</summary>
    ReadOwnReports,

    /// <summary>To find a source by its name and read where it lies, so as to report on it. Part of <see cref="ReadSources"/>.</summary>
    FindSources,

    /// <summary>To enter, for a third party, what it found.</summary>
    ReportFindings,

    /// <summary>To read what third parties entered; one of them reads only its own. Part of <see cref="ReadClues"/>.</summary>
    ReadFindings,

    /// <summary>To register the official seal of one's agency with its key, and to name who keeps it and who approves its use.</summary>
    ManageSeals,

    /// <summary>To hand in notices and decisions for the second reader, and to read what it found in one's own.</summary>
    CheckPapers,

    /// <summary>To register, import, change and merge sources, but not their outlets and limits. Part of <see cref="EditSources"/>.</summary>
    KeepSources,

    /// <summary>To look at the points of a campaign to which one was invited from elsewhere, and to say what one found there.</summary>
    JoinCampaigns,

    /// <summary>To enter and import complaints, and to correct what was typed. Part of <see cref="TriageClues"/>.</summary>
    RegisterComplaints,

    /// <summary>To enter one complaint that one has received, for others to decide on. Part of <see cref="RegisterComplaints"/>.</summary>
    TakeComplaints,
}

/// <summary>Which role holds which permission. The separation of handling, review and decision is in this table and, per case, in the actions.</summary>
public static class Permissions
{
    private static readonly Permission[] ReadPermissions =
    [
        Permission.SignedIn,
        Permission.ReadSources,
        Permission.ReadReadings,
        Permission.ReadVerdicts,
        Permission.ReadDrafts,
        Permission.ReadOrders,
        Permission.ReadClues,
        Permission.ReadCases,
        Permission.ReadPeople,
        Permission.ReadEvidence,
        Permission.ReadDuty,
        Permission.ReadReports,
        Permission.ReadTransfers,
        Permission.ReadSettings,
    ];

    private static readonly Permission[] StatingPermissions = [Permission.AnswerOrders, Permission.MarkData, Permission.StateDefence];

    private static readonly Permission[] EnterprisePermissions =
    [
        Permission.SignedIn,
        Permission.ReadSources,
        Permission.ReadReadings,
        Permission.ReadVerdicts,
        Permission.ReadOrders,
        Permission.TakeLessons,
        .. StatingPermissions,
    ];

    private static readonly FrozenDictionary<Role, FrozenSet<Permission>> Table = new Dictionary<Role, FrozenSet<Permission>>
    {
        [Role.BureauLeader] = Set([
            .. ReadPermissions,
            Permission.ApproveFiling,
            Permission.ManageSeals,
            Permission.DecideCases,
            Permission.CheckPapers,
            Permission.ReadPublicity,
            Permission.TriageClues,
            Permission.ApproveReports,
            Permission.WatchCrews,
            Permission.KeepStaffFiles,
        ]),
        [Role.EnforcementLead] = Set([
            .. ReadPermissions,
            Permission.CheckOrders,
            Permission.RegisterClues,
            Permission.TriageClues,
            Permission.DispatchTasks,
            Permission.KeepSources,
            Permission.HandleTasks,
            Permission.ServeDocuments,
            Permission.ExecuteDecisions,
            Permission.CloseCases,
            Permission.Publish,
            Permission.ReadPublicity,
            Permission.StandDuty,
            Permission.KeepRoster,
            Permission.ApproveReports,
            Permission.WatchCrews,
            Permission.ScoreFiles,
            Permission.CheckPapers,
            Permission.KeepStaffFiles,
            Permission.RunTraining,
            Permission.KeepEquipment,
            Permission.ReportUpward,
            Permission.FillForms,
            Permission.MendReturns,
        ]),
        [Role.EnforcementOfficer] = Set([
            .. ReadPermissions,
            Permission.CheckOrders,
            Permission.RegisterClues,
            Permission.TakeComplaints,
            Permission.HandleTasks,
            Permission.Inspect,
            Permission.InvestigateCases,
            Permission.CheckPapers,
            Permission.AnswerTransfers,
            Permission.SuperviseTransfers,
            Permission.ServeDocuments,
            Permission.ExecuteDecisions,
            Permission.CloseCases,
            Permission.StandDuty,
            Permission.MendReturns,
        ]),
        [Role.LegalReviewer] = Set([
            .. ReadPermissions,
            Permission.LegalReview,
            Permission.ConfirmRules,
            Permission.Publish,
            Permission.ReadPublicity,
            Permission.ExportIdentities,
            Permission.ScoreFiles,
            Permission.CheckPapers,
            Permission.RunTraining,
            Permission.ReportUpward,
            Permission.FillForms,
            Permission.MendReturns,
        ]),
        [Role.CaseReviewer] = Set([.. ReadPermissions, Permission.ReviewCases, Permission.ScoreFiles, Permission.CheckPapers]),
        [Role.MonitoringEngineer] = Set([
            .. ReadPermissions,
            Permission.EditSources,
            Permission.ManageMonitors,
            Permission.SendCommands,
            Permission.KeepEquipment,
            Permission.Rejudge,
            Permission.ReviewData,
            Permission.CheckOrders,
            Permission.RegisterClues,
            Permission.StandDuty,
            Permission.KeepRoster,
            Permission.WriteReports,
            Permission.ReportUpward,
            Permission.FillForms,
            Permission.MendReturns,
        ]),
        [Role.SupervisionOfficer] = Set([
            .. ReadPermissions,
            Permission.EditSources,
            Permission.CheckOrders,
            Permission.RegisterClues,
            Permission.TriageClues,
            Permission.Rejudge,
            Permission.ReviewData,
            Permission.StandDuty,
            Permission.KeepRoster,
            Permission.WriteReports,
            Permission.ReportUpward,
            Permission.FillForms,
            Permission.MendReturns,
        ]),
        [Role.OfficeClerk] = Set([
            .. ReadPermissions.Except([Permission.ReadDrafts, Permission.ReadDuty]),
            Permission.RegisterComplaints,
            Permission.RegisterClues,
            Permission.KeepSources,
            Permission.FillForms,
        ]),
        [Role.SuperiorReader] = Set(ReadPermissions),
        [Role.SystemAdministrator] = Set(Permission.SignedIn, Permission.ReadSettings, Permission.ManageSettings, Permission.ReadApiKeys),
        [Role.SecurityAdministrator] = Set(
            Permission.SignedIn,
            Permission.ReadSettings,
            Permission.ReadPeople,
            Permission.ManagePeople,
            Permission.ReadApiKeys
        ),
        [Role.AuditAdministrator] = Set(Permission.SignedIn, Permission.ReadSettings, Permission.ReadAudit, Permission.ReadEvidence),
        [Role.GridWorker] = Set(Permission.SignedIn, Permission.FindSources, Permission.ReadOwnReports, Permission.RegisterClues),
        [Role.Enterprise] = Set([.. EnterprisePermissions, Permission.SignStatements]),
        [Role.EnterpriseClerk] = Set(EnterprisePermissions),
        [Role.ThirdParty] = Set(Permission.SignedIn, Permission.ReportFindings, Permission.ReadFindings),
        [Role.GuestOfficer] = Set(Permission.SignedIn, Permission.JoinCampaigns),
        [Role.Police] = Set(Permission.SignedIn, Permission.ReadTransfers, Permission.AnswerTransfers),
        [Role.Prosecutor] = Set(Permission.SignedIn, Permission.ReadTransfers, Permission.SuperviseTransfers),
    }.ToFrozenDictionary();

    /// <summary>The given permissions, with those that they include.</summary>
    public static FrozenSet<Permission> Set(params IEnumerable<Permission> permissions) =>
        permissions
            .SelectMany(
                IEnumerable<Permission> (permission) =>
                    permission switch
                    {
                        Permission.ReadClues => [permission, Permission.ReadOwnReports, Permission.ReadFindings],
                        Permission.ReadSources => [permission, Permission.FindSources],
                        Permission.TriageClues => [permission, Permission.RegisterComplaints, Permission.TakeComplaints],
                        Permission.RegisterComplaints => [permission, Permission.TakeComplaints],
                        Permission.EditSources => [permission, Permission.KeepSources],
                        _ => [permission],
                    }
            )
            .ToFrozenSet();

    /// <summary>Whether an enterprise uses the permission to make a statement, which has to be signed for.</summary>
    internal static bool IsStating(Permission permission) => StatingPermissions.Contains(permission);

    /// <summary>The permissions of a role.</summary>
    public static FrozenSet<Permission> Of(Role role) => Table[role];
}
