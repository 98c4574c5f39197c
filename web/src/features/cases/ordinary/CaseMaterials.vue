<script setup lang="ts">
import { computed, inject } from 'vue'
import { dayText, plainText } from '@/ui/format'
import DossierButton from '../binding/DossierButton.vue'
import PartyHistory from '../party/PartyHistory.vue'
import { showPart } from './beside'
import { decidedElsewhere, type CaseFileView } from './case'
import { offersOf, type Offer } from './next'
import { kindOf, partyWords } from './party'
import ProofList from './ProofList.vue'
import { ordinalOf, several } from './violations'

/** 已有材料: party, facts, evidence and papers as the file has them. Nobody types them again. */
const props = defineProps<{ file: CaseFileView }>()
const emit = defineEmits<{ take: [offer: Offer] }>()
const goTo = inject(showPart)!
const party = computed(() => props.file.case.party)
const words = computed(() => partyWords[party.value.form ?? (party.value.kind === 'person' ? 'naturalPerson' : 'legalPerson')])
const offers = computed(() => offersOf(props.file).filter(one => !one.blocked))
const [correctOffer, linkOffer] = ['correctParty', 'linkEvidence'].map(act => computed(() => offers.value.find(one => one.act === act)))
const papers = computed(() => props.file.papers.filter(paper => paper.code !== 'DOC36').reverse())
const verdict = computed(() => props.file.evidence.find(one => one.evidence.origin === 'verdict')?.evidence.originId)
const provenCount = computed(() => props.file.elements.filter(one => one.evidenceIds.length).length)
</script>

<template>
  <section class="card materials" aria-label="已有材料">
    <h2 class="inset">已有材料 <small>已自动带入</small></h2>
    <div class="block">
      <h3>
        当事人
        <RouterLink v-if="file.case.enterpriseId" :to="`/sources/${file.case.enterpriseId}`" class="source">污染源档案</RouterLink>
        <button v-if="correctOffer" type="button" class="as-link" @click="emit('take', correctOffer)">更正</button>
      </h3>
      <dl class="term-list">
        <dt>{{ words.name }}</dt><dd>{{ plainText(party.name) }}</dd>
        <dt>类别</dt><dd>{{ kindOf(party) }}</dd>
        <template v-if="party.legalRepresentative && words.representative">
          <dt>{{ words.representative }}</dt><dd>{{ plainText(party.legalRepresentative) }}</dd>
        </template>
        <template v-if="party.kind !== 'person' && party.creditCode"><dt>信用代码</dt><dd>{{ party.creditCode }}</dd></template>
        <template v-if="party.address"><dt>{{ words.address }}</dt><dd>{{ plainText(party.address) }}</dd></template>
      </dl>
      <PartyHistory :history="party.history" />
    </div>
    <div v-for="one in file.violations" :key="one.number" class="block fact">
      <h3>
        {{ several(file) ? ordinalOf(one.number) : '' }}违法行为
        <RouterLink v-if="one.number === 1 && verdict" :to="`/verdicts/${verdict}`" class="source">判定依据</RouterLink>
        <RouterLink v-else-if="one.number === 1 && file.case.inspectionId" :to="`/inspections/${file.case.inspectionId}`" class="source">现场检查笔录</RouterLink>
      </h3>
      <dl class="term-list">
        <dt>案由</dt><dd>{{ plainText(one.title ?? one.causeName) }}</dd>
        <dt>起止</dt><dd>{{ dayText(one.actFrom) }}{{ one.actTo === one.actFrom ? '' : ` 至 ${dayText(one.actTo)}` }}</dd>
        <template v-if="one.law"><dt>罚则</dt><dd>{{ plainText(one.law.chosen.penaltyLaw) }}</dd></template>
      </dl>
    </div>
    <div class="block list evidence">
      <h3>
        证据 <small v-if="!decidedElsewhere(file)">{{ file.elements.length }} 个要件，{{ provenCount }} 个有证据</small>
        <button v-if="linkOffer" type="button" class="as-link" @click="emit('take', linkOffer)">对应证据</button>
        <button type="button" class="as-link" @click="goTo('case-evidence')">全部 ›</button>
      </h3>
      <p v-if="decidedElsewhere(file)" class="hint">本案在导入前已作出决定，证据见原案卷。</p>
      <ProofList v-else :elements="file.elements" />
    </div>
    <div class="block">
      <h3>已出文书 <small>{{ papers.length }} 份</small><DossierButton :id="file.case.id" class="dossier" /></h3>
      <ul class="papers-short unmarked">
        <li v-for="paper in papers.slice(0, 5)" :key="paper.id">
          <RouterLink :to="`/papers/${paper.id}`">{{ paper.title }}</RouterLink>
          <span v-if="paper.cancelledReason">已作废</span>
          <span v-else-if="paper.undone" class="bad">{{ paper.undone }}</span>
          <span v-else-if="paper.unproved" class="near">缺送达凭证</span>
          <span v-else-if="paper.service" class="good">{{ dayText(paper.service.receivedOn) }}送达</span>
          <span v-else-if="paper.forParty" class="near">待送达</span>
          <span v-else>{{ dayText(paper.printedOn) }}</span>
        </li>
      </ul>
      <button v-if="papers.length > 5" type="button" class="as-link" @click="goTo('case-papers')">全部 {{ papers.length }} 份 ›</button>
    </div>
    <slot />
  </section>
</template>

<style scoped>
.materials { display: flex; flex-direction: column; min-width: 0; padding: 0; font-size: 13px; }
small { color: var(--ink-2); font-size: 12px; font-weight: 400; }
.block { padding: var(--gap-2) var(--gap-4); border-top: 1px solid var(--line); }
h3 { display: flex; align-items: center; gap: 6px; min-height: 24px; }
h3 > .as-link, h3 > .source, h3 > .dossier { margin-left: auto; font-size: 13px; font-weight: 400; white-space: nowrap; }
h3 > .as-link + .as-link, h3 > .source + .as-link { margin-left: var(--gap-1); }
h3 > .source { padding: 0 6px; border-radius: 3px; background: #e4edfa; color: #1d4f91; font-size: 12px; }
.papers-short li { display: flex; justify-content: space-between; gap: var(--gap-3); padding: 2px 0; }
.papers-short span { flex: none; color: var(--ink-2); } .papers-short .good { color: var(--in-time-text); }
.papers-short .bad { color: var(--overdue-text); font-weight: 600; } .papers-short .near { color: var(--near-text); font-weight: 600; }
/* On a telephone the papers come before the long list. */
@media (max-width: 800px) { .evidence { order: 1; } }
</style>
