import type { Answer } from '@/api/served'
import { citable, splitQuery } from './conditions'

export type Statute = Answer<'/api/case-conditions/by-article'>[number]
export type Article = Statute['articles'][number]
export type DutyClass = Article['duties'][number]['class']

/** What each class means, for the legend. */
export const classMeanings: Record<DutyClass, string> = {
  refused: '违反该要求时无法办理',
  possible: '系统提供依法办理所需的步骤、文书或页面',
  checked: '由办理人或审核人判断，系统仅提问或提醒',
  unknowable: '发生在系统之外',
  absent: '须在系统之外处理',
}

/** The articles of a statute that match a search. With a class, only the duties of that class are kept. */
export function filterArticles(statute: Statute, query: string, dutyClass?: DutyClass): Article[] {
  const searchWords = splitQuery(query)
  const matches = (article: Article) => {
    const steps = article.duties.flatMap(duty => duty.steps.map(step => step.word))
    const text = [statute.name, citable(article.label), ...article.paragraphs, ...steps].join(' ')
    return searchWords.every(word => text.includes(word))
  }
  const found = statute.articles.filter(matches)
  if (!dutyClass) return found
  return found
    .map(article => ({ ...article, notBinding: [], duties: article.duties.filter(duty => duty.class === dutyClass) }))
    .filter(article => article.duties.length > 0)
}

export const countDuties = (articles: readonly Article[]) => articles.reduce((sum, article) => sum + article.duties.length, 0)
