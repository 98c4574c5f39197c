using Qingjian.Staff.Training;

namespace Qingjian.Staff.Practice.Scenes;

/// <summary>用照片制作场景: a draft without spots.</summary>
internal static class BeginScene
{
    internal sealed record Request(
        [FormField("名称", MaxLength = 40, Example = "例如：砖瓦厂")] string Title,
        [FormField("情景", MaxLength = 500, Hint = "向学员说明场景地点和检查事由；请勿透露问题位置。")] string Brief,
        [FormField("限时（分钟）")] int Minutes,
        [FormField("照片", Hint = "全景或流程图，最多8张。辖区内的执法人员均可查看，请先遮去人脸和企业名称。")] IReadOnlyList<string> FileIds
    );

    internal sealed record Begun(string Id);

    public static async Task<Outcome<Begun>> Handle(
        Request request,
        StaffDb db,
        Units units,
        IDivisions divisions,
        ScenePictures pictures,
        Workflow<Scene> workflow,
        CancellationToken ct
    )
    {
        var scene = new Scene
        {
            Id = NewId.Make(),
            Division = db.Caller.DivisionCode,
            Guests = Centre.BuildAudience(db.Caller.DivisionCode, divisions),
            Maker = await units.GetCallerUnitName(ct),
            Title = UserInput.Line(request.Title),
            Brief = UserInput.Text(request.Brief),
            Minutes = request.Minutes,
        };
        if ((FormFields.Validate(request) ?? Scene.CheckMinutes(request.Minutes) ?? await pictures.Add(scene, request.FileIds, ct)) is { } fault)
            return fault;
        await workflow.Commit(scene, workflow.BeginCreate(scene, "begin", "新建场景", ct));
        return new Begun(scene.Id);
    }
}
