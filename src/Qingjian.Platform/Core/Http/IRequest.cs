namespace Qingjian.Platform.Core.Http;

/// <summary>The body of a request that changes an entity.</summary>
public interface IRequest
{
    /// <summary>The version of the entity that the page showed. If it has another now, the answer is 409.</summary>
    long Version { get; }
}
