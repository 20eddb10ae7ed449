using System;
using System.Linq;
using System.Text;

namespace Quorate
{
    public sealed partial class Message
    {
        /// <summary>The text, or null if there is none. Several text elements become lines.</summary>
        public string? Text
        {
            get
            {
                if (Recalled) return null;
                var texts = Elements.Select(element => element.Text).Where(text => text != null).ToList();
                if (Elements.Count > 0) return texts.Count > 0 ? string.Join("\n", texts) : null;
                var isText = ContentType.Length == 0 || ContentType.StartsWith("text/plain", StringComparison.OrdinalIgnoreCase);
                return isText ? Encoding.UTF8.GetString(Body) : null;
            }
        }
    }
}
