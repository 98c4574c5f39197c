<script setup lang="ts">
import { computed } from 'vue'
import FileLinks from '@/ui/FileLinks.vue'
import { dayText, factText, plainText, shortText } from '@/ui/format'
import { answerWord } from './answers'
import { findingWords, penaltyText, type CaseFileView } from './case'
import { titled } from './violations'

/** The outcome of each stage, in the order of the procedure; stages not reached are not shown. */
const props = defineProps<{ file: CaseFileView }>()
const c = computed(() => props.file.case)
const countVotes = (agrees: boolean) => c.value.discussion?.votes.filter(vote => vote.agrees === agrees).length ?? 0
</script>

<template>
  <dl class="stages">
    <div>
      <dt>立案</dt>
      <dd>
        {{ plainText(c.filing.reason) }}<br>
        <span v-if="file.importedOn" class="hint">{{ factText(c.filedOn ?? '') }} 立案</span>
        <span v-else class="hint">
          {{ c.filing.proposedByName }}
          提请<template v-if="c.filing.decidedByName">；{{ c.filing.decidedByName }}：{{ plainText(c.filing.opinion ?? '') }}（{{
            factText(c.filedOn ?? '未立案') }}）</template>
        </span>
      </dd>
    </div>
    <div v-if="c.filing.unit?.text">
      <dt>{{ c.filing.unit.standing === 'sentBack' ? '退回' : '机构意见' }}</dt>
      <dd>{{ plainText(c.filing.unit.text) }}<br><span class="hint">{{ c.filing.unit.byName }}</span></dd>
    </div>
    <div v-if="c.extension">
      <dt>延期申请</dt>
      <dd>
        {{ plainText(c.extension.reason) }}<br>
        <span class="hint">
          {{ c.extension.byName }} {{ dayText(c.extension.on) }}
          申请；{{ c.extension.answer ? `${c.extension.answeredByName} ${c.extension.answer}：${c.extension.answerReason}` : '待负责人审批' }}
        </span>
      </dd>
    </div>
    <div v-if="c.rectification">
      <dt>责令改正</dt>
      <dd>
        {{ plainText(c.rectification.content) }}（期限 {{ dayText(c.rectification.due) }}）<br>
        <span class="hint">
          {{ c.rectification.servedOn ? `${dayText(c.rectification.servedOn)} 送达` : '未送达' }}；{{
            c.rectification.reinspectedOn
              ? `${dayText(c.rectification.reinspectedOn)} 复查：${findingWords[c.rectification.finding!]}。${c.rectification.findingNote ?? ''}`
              : '未复查'
          }}
        </span>
      </dd>
    </div>
    <template v-for="{ number, law } in file.violations" :key="number">
      <div v-if="law">
        <dt>{{ titled('法律依据', file, number) }}</dt>
        <dd>
          {{ law.chosen.penaltyLaw }}{{ law.chosen.tier?.when ? `（${law.chosen.tier.when}）` : '' }}
          <p v-if="law.condition">认定的情形：{{ plainText(law.condition) }}</p>
          <p v-if="law.oldLawReason">适用所选法律的理由：{{ plainText(law.oldLawReason) }}</p>
          <p v-if="law.power">处罚权：{{ plainText(law.power) }}</p>
          <p class="hint">{{ plainText(law.reason) }}（{{ law.byName }}；候选 {{ law.candidates.length }} 项）</p>
        </dd>
      </div>
    </template>
    <div v-for="(round, at) in file.earlierRounds" :key="at">
      <dt>{{ round.decision ? '撤销以前' : '退回以前' }}</dt>
      <dd>
        {{ round.notice ? `已告知：${penaltyText(round.notice.penalty)}` : '未告知' }}{{ round.hearing ? '；已组织听证' : '' }}{{
          round.failedReviewPaperId ? '；法制审核未通过' : ''
        }}{{ round.votedDown ? '；集体讨论未通过' : '' }}
        <ul v-if="round.defences.length">
          <li v-for="one in round.defences.flatMap(defence => defence.findings)" :key="one.argument">
            {{ answerWord(one) }}：{{ plainText(one.argument) }}（{{ plainText(one.reason) }}）
          </li>
        </ul>
        <p class="hint">{{ dayText(round.endedOn) }} 重新办理</p>
      </dd>
    </div>
    <div v-if="c.report">
      <dt>调查报告</dt>
      <dd>建议：{{ penaltyText(c.report.proposed) }}<br><span class="hint">{{ plainText(c.report.conclusion) }}（{{ c.report.byName }}）</span></dd>
    </div>
    <div v-if="c.review">
      <dt>案件审查</dt>
      <dd>
        {{ file.reviewStands || c.notice ? '通过' : '事实或证据已变化，须重新审查' }}：{{ plainText(c.review.opinion) }}<br>
        <span class="hint">{{ c.review.byName }} {{ shortText(c.review.at) }}</span>
      </dd>
    </div>
    <div v-if="c.notice">
      <dt>事先告知</dt>
      <dd>
        {{ penaltyText(c.notice.penalty) }}；{{ c.notice.hearingOffered ? '告知听证权利' : '不告知听证' }}<br>
        <span class="hint">{{ c.notice.hearingReason }}；{{ c.notice.receivedOn ? `${dayText(c.notice.receivedOn)} 收到` : '未送达' }}</span>
      </dd>
    </div>
    <div v-if="c.defence">
      <dt>陈述申辩</dt>
      <dd>
        <template v-if="c.defence.statement">{{ plainText(c.defence.statement) }}</template>
        <template v-else-if="c.defence.waivedAt">{{ c.defence.waiverText }}</template>
        <template v-else>未陈述申辩</template>
        <span v-if="c.defence.hearingAskedAt" class="hint">；已申请听证</span>
        <span v-if="c.defence.hearingGranted" class="hint">；负责人已准予听证</span>
        <span v-if="c.defence.hearingWithdrawnOn" class="hint">；{{ dayText(c.defence.hearingWithdrawnOn) }} 撤回听证申请</span>
        <span v-else-if="c.defence.statement && c.defence.hearingWaived" class="hint">；已放弃听证</span>
        <span v-if="c.defence.agents.length" class="hint">，代理人 {{ plainText(c.defence.agents.map(one => one.name).join('、')) }}</span>
        <FileLinks :ids="[...c.defence.fileIds, c.defence.waiverFileId ?? [], c.defence.hearingWaiverFileId ?? []].flat()" />
        <ul v-if="c.defence.findings.length">
          <li v-for="one in c.defence.findings" :key="one.argument">
            {{ answerWord(one) }}：{{ plainText(one.argument) }}（{{ plainText(one.reason) }}）
          </li>
        </ul>
      </dd>
    </div>
    <div v-if="c.hearing">
      <dt>听证</dt>
      <dd>
        {{ shortText(c.hearing.at) }} {{ plainText(c.hearing.place) }}，主持人 {{ c.hearing.chairName }}<br>
        <template v-if="c.hearing.assessors.length">听证员 {{ c.hearing.assessors.map(one => one.name).join('、') }}<br></template>
        <template v-if="c.hearing.secret">不公开举行：{{ plainText(c.hearing.secretReason ?? '') }}<br></template>
        <span class="hint">{{ c.hearing.recordedAt ? plainText(c.hearing.opinion ?? '') : '未举行' }}</span>
      </dd>
    </div>
    <div v-if="c.legalReview || file.legalReviewNeeded">
      <dt>法制审核</dt>
      <dd>
        {{ c.legalReview ? `${file.legalReviewStands ? '通过' : '证据已变化，须重新审核'}：${c.legalReview.opinion}` : '未审核' }}<br>
        <span class="hint">{{ c.legalReview ? c.legalReview.byName : `须审核：${file.legalReviewNeeded}` }}</span>
      </dd>
    </div>
    <div v-if="c.discussion || file.discussionNeeded">
      <dt>集体讨论</dt>
      <dd>
        {{
          c.discussion
            ? `${dayText(c.discussion.on)} ${countVotes(true)} 人同意、${countVotes(false)} 人不同意：${c.discussion.conclusion}`
            : '未讨论'
        }}<br>
        <span class="hint">{{ file.discussionNeeded ? `须讨论：${file.discussionNeeded}` : '' }}</span>
      </dd>
    </div>
    <div v-if="c.decision">
      <dt>决定</dt>
      <dd>
        <b>{{ c.decision.number }}</b> {{ penaltyText(c.decision.penalty) }}<br>
        <span class="hint">
          {{ c.decision.byName }}
          {{ dayText(c.decision.on) }}；{{ c.decision.receivedOn ? `${dayText(c.decision.receivedOn)} 收到` : '未送达' }}；{{
            c.publishedOn ? `${dayText(c.publishedOn)} 公开`
            : c.decision.paperId ? '未公开' : '历史导入' }}
        </span>
      </dd>
    </div>
    <div v-if="c.closing">
      <dt>结案</dt>
      <dd>
        {{ c.closing.ground }}。{{ plainText(c.closing.result) }}<br>
        <span class="hint">{{ c.closing.proposedByName }} 提请；{{ c.closing.on ? `${c.closing.approvedByName} ${dayText(c.closing.on)} 批准` : '待审批' }}</span>
      </dd>
    </div>
  </dl>
</template>

<style scoped>
.stages { margin: 0; }
.stages > div { display: grid; grid-template-columns: 92px 1fr; gap: var(--gap-3); padding: var(--gap-2) 0; border-bottom: 1px solid var(--line); }
.stages > div:last-child { border-bottom: 0; }
ul { margin: 4px 0 0; padding-left: 18px; }
</style>
