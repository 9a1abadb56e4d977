import LessonFiles

/// The markup and the script around a lesson's recording.
package enum PageTemplate {
  /// - Parameter json: the recording, in the shape that `lesson.js` describes.
  package static func page(around json: String) -> String {
    // Without a "<", no text can end the element that holds it.
    let data = json.replacing("<", with: "\\u003c")
    return String(cString: orrery_lesson_page())
      + "<script type=\"application/json\" id=\"lesson\">\(data)</script>\n"
      + "<script type=\"module\">\n\(script)</script>\n</body>\n</html>\n"
  }

  /// A page in a file cannot import, so the modules are joined into one.
  private static var script: String {
    let modules = (0..<orrery_lesson_script_count()).map {
      String(cString: orrery_lesson_script($0))
    }
    return modules.flatMap { $0.split(separator: "\n") }.filter { !$0.hasPrefix("import ") }
      .map { $0.trimmingPrefix("export ") + "\n" }.joined()
  }

  /// A list of the lessons by level, each with a link to `NAME.html`.
  package static func index(of lessons: [Lesson]) -> String {
    func escaped(_ text: String) -> String {
      text.replacing("&", with: "&amp;").replacing("<", with: "&lt;")
    }
    let template = String(cString: orrery_lesson_page())
    let head = template[..<(template.firstRange(of: "<body>")?.upperBound ?? template.startIndex)]
    let groups = Lesson.Level.allCases.map { level in
      let items = lessons.filter { $0.level == level }.map { lesson in
        "<li><a href=\"\(lesson.name).html\">\(escaped(lesson.title))</a>. \(escaped(lesson.objective))</li>\n"
      }
      return "<h2>\(level.title)</h2>\n<ul>\n\(items.joined())</ul>\n"
    }
    return head + "\n<h1>How Kubernetes works</h1>\n" + groups.joined() + "</body>\n</html>\n"
  }

  /// Whether a file that starts so was written from this template.
  package static func isOwn(_ head: String) -> Bool {
    head.prefix(400).contains("<meta name=\"generator\" content=\"Orrery\">")
  }
}
