using Qingjian.Platform.Operations.Guide;

namespace Qingjian.Insight.Indicators;

/// <summary>For the opening guide: whether the bureau has targets of its own. Having none is not reported as a gap.</summary>
internal sealed class OwnTargets(IndicatorLaw law) : IOpeningSource
{
    public Task<IReadOnlyList<OpeningPart>> Read(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<OpeningPart>>([
            new(OpeningStep.Law, 1, 1, "项", law.HasOwn ? "已导入本单位的规划指标" : "未设置规划指标（可不设）", "/local-rules", Permission.ConfirmRules, []),
        ]);
}
