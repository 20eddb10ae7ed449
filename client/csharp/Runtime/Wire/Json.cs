using System.Text.RegularExpressions;

namespace Quorate
{
    /// <summary>The little JSON that tokens and HTTP errors need. .NET Standard has no parser.</summary>
    internal static class Json
    {
        public static string Quote(string text) =>
            '"' + Regex.Replace(text, @"[""\\\x00-\x1f]", match => $"\\u{(int)match.Value[0]:x4}") + '"';

        /// <summary>Returns a string member of the outermost object, or null.</summary>
        public static string? Member(string json, string name)
        {
            var (depth, key, previous) = (0, "", "");
            foreach (Match match in Regex.Matches(json, @"""(?>[^""\\]|\\[""\\/bfnrt]|\\u[0-9a-fA-F]{4})*""|[{}\[\]:,]"))
            {
                var token = match.Value;
                if (token is "{" or "[") depth++;
                if (token is "}" or "]") depth--;
                if (depth == 1 && token[0] == '"')
                {
                    var text = Regex.Unescape(token.Substring(1, token.Length - 2));
                    if (previous == ":" && key == name) return text;
                    key = text;
                }
                previous = token;
            }
            return null;
        }
    }
}
