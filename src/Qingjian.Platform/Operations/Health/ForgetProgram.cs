using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Health;

/// <summary>不再使用: a program that was stopped for good is no longer reported as missing. If it starts again, it is listed again.</summary>
internal static class ForgetProgram
{
    internal sealed record Request(string Id);

    public static async Task<Refusal?> Handle(Request request, ProcessHealth processHealth, PlatformDb db, CancellationToken ct)
    {
        if ((await processHealth.LoadOthers(db, ct)).Find(report => report.Id == request.Id) is not { } gone)
            return Refusal.NotFound;
        if (!gone.IsSilent(db.Now))
            return Refusal.Of("program-running", "该程序仍在报告运行状况。请先停止它，五分钟后再试。");
        await db.Set<Beat>().Where(beat => beat.Program == gone.Id).ExecuteDeleteAsync(ct);
        db.Remove(new ProgramRow { Id = gone.Id, Report = "" });
        await db.Commit(new AuditRecord("program.forget", "program", gone.Id, $"程序 {gone.Machine} 不再使用"), ct);
        return null;
    }
}
