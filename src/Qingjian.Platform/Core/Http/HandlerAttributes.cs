using Microsoft.AspNetCore.Http.Metadata;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Http;

/// <summary>Marks the handler's parameter that receives the row whose key is the route's <c>{id}</c>. A row that the caller may not see gets 404.</summary>
[AttributeUsage(AttributeTargets.Parameter)]
public abstract class ByIdAttribute : Attribute, IFromServiceMetadata
{
    /// <summary>The commit fails with 409 unless the row still has the <c>Version</c> of the request's body.</summary>
    public bool ChecksVersion { get; init; }

    internal abstract ModuleDb GetDb(HttpContext http);
}

/// <inheritdoc/>
/// <typeparam name="TDb">The context that holds the row. It tracks the row unless the request is a GET.</typeparam>
public sealed class ByIdAttribute<TDb> : ByIdAttribute
    where TDb : ModuleDb
{
    internal override ModuleDb GetDb(HttpContext http) => http.RequestServices.GetRequiredService<TDb>();
}

/// <summary>Marks a handler's request body, whose <see cref="FormFieldAttribute"/>s are checked before the handler runs.</summary>
[AttributeUsage(AttributeTargets.Parameter)]
public sealed class ValidatedAttribute : Attribute;

/// <summary>Names the topics whose open pages reload after the handler has succeeded.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class SignalsAttribute(params string[] topics) : Attribute
{
    public IReadOnlyList<string> Topics => topics;
}

/// <summary>Tells open pages that rows of a topic may have changed.</summary>
public interface IPageSignals
{
    void Raise(string topic);
}
