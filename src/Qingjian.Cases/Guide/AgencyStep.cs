using Qingjian.Cases.Ordinary;
using Qingjian.Platform.Documents.Papers.Numbers;
using Qingjian.Platform.Operations.Guide;

namespace Qingjian.Cases.Guide;

/// <summary>The opening step for the bureau details that papers need. It applies the same check as a real notice.</summary>
internal sealed class AgencyStep(MattersDb db, IOfficers officers) : IOpeningSource
{
    private const string Path = "/opening/agency";

    public async Task<IReadOnlyList<OpeningPart>> Read(CancellationToken ct)
    {
        var all = await officers.ListAgencies(ct);
        var (lacks, readyCount, total) = (new List<OpeningLack>(), 0, 0);
        foreach (var agency in all.Where(each => each.Kind == OrganisationKind.Bureau).Select(each => each.AsAgency()))
        {
            var missing = PaperHeading.ListMissingFields(agency, await NumberBook.IsChecked(db, agency.Division, ct));
            var needed = PaperHeading.ListFields(agency).Length + 1;
            (readyCount, total) = (readyCount + needed - missing.Count, total + needed);
            if (missing is [var first, ..])
                lacks.Add(
                    new(
                        $"告知书和决定书还空着 {missing.Count} 处",
                        $"{agency.Name}缺{string.Join('、', missing.Select(each => each.Word))}",
                        "去填",
                        PaperHeading.PathOf(agency, first.Field),
                        Permission.ManagePeople
                    )
                    {
                        Stops = TrialStage.Notice,
                        AlsoStops = [TrialStage.Decision],
                    }
                );
        }
        if (total == 0)
            lacks.Add(
                new("尚未登记本机关", "人员须归属于机关，案件和文书须以机关名义办理", "登记机关", Path, Permission.ManagePeople)
                {
                    Stops = TrialStage.Filing,
                    AlsoStops = [TrialStage.Notice, TrialStage.Decision],
                }
            );
        var branches = all.Count(each => each.Kind == OrganisationKind.Branch);
        var summary = lacks.Count > 0 ? "" : $"文书所需的信息已齐{(branches > 0 ? $"；已登记 {branches} 个分局" : "")}";
        return [new(OpeningStep.Agency, readyCount, total, "项信息", summary, Path, Permission.ManagePeople, lacks)];
    }
}
