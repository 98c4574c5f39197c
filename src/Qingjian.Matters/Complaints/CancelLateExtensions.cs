namespace Qingjian.Matters.Complaints;

/// <summary>Older builds took an extension that came too late, and kept no deadline then.</summary>
internal sealed class CancelLateExtensions(Workflow<Complaint> workflow, ReceiveComplaint receive) : IDataMigration
{
    public Task<bool> Run(CancellationToken ct) =>
        workflow.RecountDue(
            "办结期限（届满后的延长不生效）",
            one => one.State == ComplaintState.Accepted && one.Extended && one.CloseBy == null,
            one => one.CloseBy,
            CancelExtension,
            caveat: null,
            ct
        );

    private void CancelExtension(Complaint one)
    {
        (one.Extended, one.ExtendedFor) = (false, null);
        ComplaintDues.RecalculateCloseBy(one, receive);
    }
}
