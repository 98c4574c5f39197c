namespace Qingjian.Staff.Practice.Scenes;

internal sealed class AmendScene(ScenePictures pictures) : EntityAction<Scene, AmendScene.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("名称", MaxLength = 40)] string Title,
        [FormField("情景", MaxLength = 500)] string Brief,
        [FormField("限时（分钟）")] int Minutes,
        [FormField("添加照片", Optional = true)] IReadOnlyList<string>? FileIds = null
    ) : IRequest;

    public override async Task<Refusal?> Execute(Scene entity, Request request, UnitOfWork work)
    {
        (entity.Title, entity.Brief, entity.Minutes) = (UserInput.Line(request.Title), UserInput.Text(request.Brief), request.Minutes);
        work.AddHistory(request.FileIds is { Count: > 0 } added ? $"添加{added.Count}张照片" : "修改");
        return Scene.CheckMinutes(request.Minutes) ?? await pictures.Add(entity, request.FileIds, work.Cancellation);
    }
}
