namespace Qingjian.Registry.Cameras;

/// <summary>Which cameras of a source answer, and what they saw when something happened.</summary>
internal static class ShowCameras
{
    /// <param name="Id">Its entry in the file.</param>
    /// <param name="Fault">Why it does not answer; empty while it does.</param>
    /// <param name="Since">Since when it has been answering, or not answering.</param>
    /// <param name="Detail">What is wrong, also with its picture; empty when nothing is.</param>
    internal sealed record State(string Id, string Fault, DateTimeOffset Since, CameraCondition Condition, string Detail);

    /// <param name="FileId">The picture; null when there is none.</param>
    /// <param name="Fault">Why there is none.</param>
    /// <param name="At">When it was taken, or asked for.</param>
    internal sealed record Picture(string Id, string Camera, string? FileId, string Fault, DateTimeOffset At);

    public static void Map(RouteGroupBuilder sources, RouteGroupBuilder cameras)
    {
        sources.MapGet("/{id}/cameras", ListStates).Requires(Permission.ReadSources).WithSummary("企业摄像机的状态");
        cameras.MapGet("/pictures/{of}", ListPictures).Requires(Permission.ReadDuty).WithSummary("摄像机的画面");
    }

    private static async Task<Ok<List<State>>> ListStates(string id, RegistryDb db, FindCameras find, IOptions<CameraOptions> options, CancellationToken ct)
    {
        var states = await db.CameraStates.AsNoTracking().Where(s => s.EnterpriseId == id).ToListAsync(ct);
        var healths = await db.CameraHealths.AsNoTracking().Where(h => h.EnterpriseId == id).ToDictionaryAsync(h => h.Id, ct);
        var cameras = await find.ListByEnterprise(id, ct);
        return TypedResults.Ok<List<State>>([
            .. from state in states
            join camera in cameras on state.Id equals camera.Id
            let evaluation = CameraConditions.Evaluate(camera, state, healths.GetValueOrDefault(state.Id), options.Value)
            select new State(state.Id, state.Fault, state.Since, evaluation.Condition, evaluation.Detail),
        ]);
    }

    private static async Task<Ok<List<Picture>>> ListPictures(string of, RegistryDb db, CancellationToken ct) =>
        TypedResults.Ok(
            await db
                .CameraPictures.Where(p => p.ObjectId == of)
                .OrderBy(p => p.Camera)
                .Select(p => new Picture(p.Id, p.Camera, p.FileId, p.Fault, p.TriedAt ?? p.At))
                .ToListAsync(ct)
        );
}
