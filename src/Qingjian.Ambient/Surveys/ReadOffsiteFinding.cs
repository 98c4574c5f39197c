using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Surveys;

/// <summary>What the page of a finding shows.</summary>
internal static class ReadOffsiteFinding
{
    internal sealed record View(
        string Id,
        OffsiteKind Kind,
        string EnterpriseId,
        string EnterpriseName,
        OffsiteElement Element,
        DateTimeOffset FoundAt,
        string Text,
        string ByName,
        OffsiteState State
    );

    /// <param name="Pictures">Ids of the files that a browser shows.</param>
    /// <param name="Files">Ids of the other files.</param>
    /// <param name="SurveyId">The survey from which the finding was created, if the reader may see it.</param>
    internal sealed record Related(IReadOnlyList<string> Pictures, IReadOnlyList<string> Files, string? SurveyId, ResponseStanding? Response);

    public static View ToView(OffsiteFinding f) => new(f.Id, f.Kind, f.EnterpriseId, f.EnterpriseName, f.Element, f.FoundAt, f.Text, f.ByName, f.State);

    public static async Task<Outcome<Related>> Handle(
        [ById<AmbientDb>] OffsiteFinding finding,
        AmbientDb db,
        FileStore files,
        IQuickResponse response,
        CancellationToken ct
    )
    {
        var idsByIsImage = (await files.Find(finding.FileIds, ct)).ToLookup(file => file.Type is "image/png" or "image/jpeg" or "image/webp", file => file.Id);
        var survey = await db.Surveys.Where(each => each.Id == finding.SurveyId).Select(each => each.Id).FirstOrDefaultAsync(ct);
        return new Related(
            [.. idsByIsImage[true]],
            [.. idsByIsImage[false]],
            survey,
            (await response.FindStandings([OffsiteFinding.Pages + finding.Id], ct)).Values.FirstOrDefault()
        );
    }
}
