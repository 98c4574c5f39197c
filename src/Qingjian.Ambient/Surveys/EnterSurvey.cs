using Qingjian.Ambient.Tracing;

namespace Qingjian.Ambient.Surveys;

/// <summary>登记走航: a person uploads the instrument's file, or its system sends the points.</summary>
internal static class EnterSurvey
{
    public static async Task<Outcome<StableCreatedSurvey>> Handle(
        [Validated] StableSurveyRequest request,
        AmbientDb db,
        Workflow<Survey> workflow,
        FileStore files,
        IDivisions divisions,
        IServiceScopeFactory scopes,
        CancellationToken ct
    )
    {
        var file = request.FileIds is [{ } id] && await files.Find([id], ct) is [var found] ? found : null;
        if (!ReadTrackRows(request, file, files).Try(out var rawRows, out var why) || !rawRows.CleanTrack(request.Datum, db.Now).Try(out var rows, out why))
            return (request.Rows is null ? Refusal.OfField(why.Code, "fileIds", why.Message) : why);
        var track = rows.ToColumns();
        await using var system = scopes.AsSystem();
        var spots = await system.ServiceProvider.GetRequiredService<MatchSpots>().FindSpots(rows, track, request.Craft, request.WindFrom, ct);
        var survey = new Survey
        {
            Id = NewId.Make(),
            Name = UserInput.Line(request.Name),
            Division = ChooseDivision(track, divisions, db.Caller),
            Craft = request.Craft,
            Device = UserInput.Line(request.Device) is { Length: > 0 } device ? device : null,
            ByName = db.Caller.Name,
            FromAt = rows.Rows[0].At,
            UntilAt = rows.Rows[^1].At,
            Points = rows.Rows.Count,
            Metres = rows.Metres,
            Factors = string.Join('、', track.Columns.Select(column => column.Name)),
            SpotCount = spots.Count,
            FileId = file?.Id,
        };
        var work = workflow.BeginCreate(survey, "enter", $"登记走航：{survey.Points}个点，{spots.Count}处高值区", ct);
        db.Add(
            new SurveyTrack
            {
                Id = survey.Id,
                Division = survey.Division,
                Track = track,
                Spots = spots,
                Notes = spots.CountBy(spot => spot.Factor).Any(factor => factor.Value == MatchSpots.MaxSpots)
                    ? [.. rows.Notes, $"每个因子只列出最高的{MatchSpots.MaxSpots}处高值区。"]
                    : rows.Notes,
            }
        );
        if (file is not null)
            work.Audit.AddEvidence("evidence.add", file.Sha256, file.Size);
        await workflow.Commit(survey, work);
        return new StableCreatedSurvey(survey.Id);
    }

    private static Outcome<TrackRows> ReadTrackRows(StableSurveyRequest request, StoredFile? file, FileStore files)
    {
        if (request is { Factors: { } factors, Rows: { } rows, FileIds: null or [] })
            return new TrackRows(factors, rows, []);
        if (file is null)
            return Refusal.Of("survey-file", "请上传一个数据文件；多次走航请分别登记。");
        using var content = files.Open(file);
        return TrackFile.Read(content, request.Columns);
    }

    // A survey that stays within one county belongs to that county, whoever carried it out.
    private static string ChooseDivision(MeasuredTrack track, IDivisions divisions, Caller caller) =>
        Enumerable
            .Range(0, 9)
            .Select(eighth => (track.Times.Length - 1) * eighth / 8)
            .Select(point => divisions.Locate(track.Longitudes[point], track.Latitudes[point]))
            .Distinct()
            .ToList()
            is [{ } county]
        && ReadTrace.CanSee(caller, county)
            ? county
            : caller.DivisionCode;
}
