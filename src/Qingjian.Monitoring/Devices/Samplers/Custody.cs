namespace Qingjian.Monitoring.Devices.Samplers;

/// <summary>Writes who held a sample, with seal, remark and photos.</summary>
internal sealed class Custody(FileStore files)
{
    /// <summary>Adds a step to the chain of custody; refused when a photo is unknown.</summary>
    public async Task<Refusal?> AddStep(Sample sample, SampleStateMachine.Request request, UnitOfWork work)
    {
        List<string> photos = [.. (request.FileIds ?? []).Distinct()];
        if ((await files.Find(photos, work.Cancellation)).Count != photos.Count)
            return Refusal.OfField("file-unknown", "fileIds", "部分附件不存在，请重新上传。");
        var step = new CustodyStep(
            work.Now,
            $"{work.Caller.Name}（{work.Caller.PostTitle}）",
            work.Audit.Title,
            UserInput.Optional(request.To),
            UserInput.Optional(request.SealNo),
            UserInput.Optional(request.Note),
            photos
        );
        sample.Custody = [.. sample.Custody, step];
        work.WithReason(step.Note)
            .AddEvidenceDetail(
                new
                {
                    sample.Number,
                    step,
                    sample.ResultValue,
                    sample.ResultUnit,
                    sample.ReportNo,
                }
            );
        return null;
    }
}
