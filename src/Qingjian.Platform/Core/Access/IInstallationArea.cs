namespace Qingjian.Platform.Core.Access;

/// <summary>The area that the installation serves.</summary>
public interface IInstallationArea
{
    /// <summary>Why the caller's jurisdiction is too small to change what holds for all of it; null where it is wide enough.</summary>
    /// <param name="what">What is to be changed, in Chinese, e.g. 这项设置.</param>
    /// <param name="who">Who does it instead, in Chinese, e.g. 系统管理员办理.</param>
    /// <param name="ct">Cancels.</param>
    Task<Refusal?> CheckCovered(string what, string who, CancellationToken ct);
}
