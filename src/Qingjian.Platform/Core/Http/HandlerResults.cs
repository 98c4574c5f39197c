using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;

namespace Qingjian.Platform.Core.Http;

/// <summary>Turns what a handler returns into an HTTP result. <see cref="Outcome{T}"/> gives 200 with the value, or the value itself if that is a result
/// such as a file. A null <see cref="Refusal"/> gives 204. A refusal gives its problem details.</summary>
internal abstract class HandlerResults
{
    /// <summary>Finds the conversion for a handler's return type; null where the handler returns neither an outcome nor a refusal.</summary>
    public static HandlerResults? Find(MethodInfo handler)
    {
        var returned = handler.ReturnType;
        if (returned.IsGenericType && returned.GetGenericTypeDefinition() == typeof(Task<>))
            returned = returned.GenericTypeArguments[0];
        if (returned == typeof(Refusal))
            return new OfRefusal();
        return returned.IsGenericType && returned.GetGenericTypeDefinition() == typeof(Outcome<>)
            ? (HandlerResults)Activator.CreateInstance(typeof(OfOutcome<>).MakeGenericType(returned.GenericTypeArguments))!
            : null;
    }

    public abstract IResult Convert(object? returned);

    /// <summary>Describes the successful answer for OpenAPI.</summary>
    protected abstract ProducesResponseTypeMetadata DescribeSuccess();

    /// <summary>Replaces what the framework inferred from the return type.</summary>
    public void Describe(IList<object> metadata)
    {
        foreach (var inferred in metadata.OfType<IProducesResponseTypeMetadata>().ToList())
            metadata.Remove(inferred);
        metadata.Add(DescribeSuccess());
    }

    private sealed class OfRefusal : HandlerResults
    {
        public override IResult Convert(object? returned) => returned is Refusal refusal ? refusal.ToProblem() : TypedResults.NoContent();

        protected override ProducesResponseTypeMetadata DescribeSuccess() => new(StatusCodes.Status204NoContent, typeof(void));
    }

    private sealed class OfOutcome<T> : HandlerResults
    {
        public override IResult Convert(object? returned) =>
            ((Outcome<T>)returned!).Try(out var value, out var refusal) ? value as IResult ?? TypedResults.Ok(value) : refusal.ToProblem();

        protected override ProducesResponseTypeMetadata DescribeSuccess()
        {
            if (!typeof(T).IsAssignableTo(typeof(IResult)))
                return new(StatusCodes.Status200OK, typeof(T), ["application/json"]);
            // A generic result, such as Created<T>, writes its type argument as JSON. Any other result is a file.
            if (typeof(T).GenericTypeArguments is not [var body])
                return new(StatusCodes.Status200OK, typeof(string), ["application/octet-stream"]);
            var isCreated = typeof(T).GetGenericTypeDefinition() == typeof(Created<>);
            return new(isCreated ? StatusCodes.Status201Created : StatusCodes.Status200OK, body, ["application/json"]);
        }
    }
}
