<script setup lang="ts">
import { computed, ref } from 'vue'
import { rightsText } from '@/features/matters/inspections/rights'
import { halfWidth, isoText } from '@/ui/format'
import { headOf } from '../found/party'
import PartyEntries from '../found/PartyEntries.vue'
import { now } from '../link/clock'
import { here } from '../link/place'
import { isAhead, isMistyped } from '../notebook/lacks'
import type { Notebook } from '../notebook/notebook'
import { contactNamed, type Content } from '../notebook/notes'
import { pack } from '../tasks/pack'
import Code from '../ui/Code.vue'
import Entry from '../ui/Entry.vue'
import Icon from '../ui/Icon.vue'
import Screen from '../ui/Screen.vue'
import Capture from './Capture.vue'
import Step from './Step.vue'

/** The steps at the door: two officers, their cards, the notice, the party's rights and the offer of withdrawal, each with the time of the tap (处罚法 art 42, 43;
 * 办法30 art 23, 28). The party is entered here once, for the record and all later papers. */
const { book } = defineProps<{ book: Notebook }>()
const c = computed(() => book.visit.content)
const { job } = book.setting
const showsDoor = ref(false)
const firstQuestion = book.form?.items[0]
const moment = () => isoText(now())
const saverFor = (field: keyof Content, clean = (typed: string) => typed) => (typed: string) => book.write(() => ({ [field]: clean(typed) }))
const certificateFields = () => ({
  certificateShownAt: moment(), longitude: here.value?.longitude ?? null, latitude: here.value?.latitude ?? null, accuracy: here.value?.accuracy ?? null,
})
const showCards = () => book.write(certificateFields)
// A visit without a task has no notice.
const hasNotice = !book.setting.found
const unsigned = computed(() => pack.value?.tasks.find(one => one.id === job.id)?.unsigned)
const toggleNotice = () => book.write(was => ({ noticeHandedAt: was.noticeHandedAt ? null : moment() }))
const isUntouched = computed(() => !c.value.rightsReadAt && !c.value.withdrawalOfferedAt)
const doAll = () => book.write(was => ({
  ...was.certificateShownAt ? {} : certificateFields(), noticeHandedAt: was.noticeHandedAt ?? (hasNotice ? moment() : null), rightsReadAt: moment(),
    partyConfirmed: true,
  withdrawalOfferedAt: moment(), withdrawalAsked: false,
}))
const head = computed(() => headOf(c.value))
const useHeadAsContact = () => book.write(was => {
  const { name, duty, identity } = headOf(was)!
  return { ...contactNamed(name, was, job.known), siteContactDuty: duty, siteContactIdentity: identity }
})
const useAddressAsPlace = () => book.write(was => ({ place: was.partyAddress }))
const noteRightsRead = (partyConfirmed: boolean) => book.write(was => ({ rightsReadAt: was.rightsReadAt ?? moment(), partyConfirmed }))
const noteOffer = (withdrawalAsked: boolean) => book.write(was => ({ withdrawalOfferedAt: was.withdrawalOfferedAt ?? moment(), withdrawalAsked }))
const restartArrival = () => book.add(() => ({
  arrival: { form: null }, write: { certificateShownAt: null, rightsReadAt: null, partyConfirmed: null, withdrawalOfferedAt: null, noticeHandedAt: null },
}))
const onCrewPhoto = (fileId: string) => book.add(() => ({ colleague: { code: null, fileId } }))
</script>

<template>
  <Screen title="亮证和告知" :back="`/visits/${book.id}`">
    <div class="pad">
      <div v-if="isAhead(book.visit, now())" class="note bad">
        手机时钟曾偏快，记录时间晚于当前时间。答题和证据均予保留，服务器将标注其时间。
        <button type="button" class="plain" @click="restartArrival">重新亮证和告知</button>
      </div>
      <p v-if="unsigned" class="note">{{ unsigned }}检查须事先批准，请先联系签批。</p>
      <Step :title="`1　${book.colleague.name}到场`" :at="book.visit.colleague?.at">
        <template v-if="!book.visit.colleague">
          <RouterLink :to="`/visits/${book.id}/colleague`" class="button"><Icon name="scan" />两部手机互相扫码</RouterLink>
          <Capture :book="book" medium="photo" word="未带手机：拍摄两人亮证照片" subject="两名检查人出示执法证件" proves="两名执法人员到场并亮证" @stored="onCrewPhoto" />
        </template>
        <RouterLink v-if="book.visit.sighted" :to="`/visits/${book.id}/other-colleague`" class="plain">更正同行人员</RouterLink>
      </Step>
      <Step :title="hasNotice ? '2　出示执法证件，送达检查通知书' : '2　出示执法证件'" :at="c.certificateShownAt">
        <p v-for="one in job.crew" :key="one.personId">{{ one.name }}，{{ one.certificate }}</p>
        <Code v-if="showsDoor && job.door" :text="job.door" label="入企检查码" />
        <button v-else-if="job.door" type="button" class="plain" @click="showsDoor = true">向企业出示入企检查码</button>
        <button v-if="!c.certificateShownAt" type="button" class="button" @click="showCards">已出示</button>
        <template v-if="hasNotice">
          <button type="button" class="button" :aria-pressed="!!c.noticeHandedAt" @click="toggleNotice">
            <Icon v-if="c.noticeHandedAt" name="check" />通知书已当面交给对方
          </button>
          <p class="hint">记入笔录，对方在笔录上签名即为签收。如拒收，请在任务页的“送达文书”中留置。</p>
        </template>
      </Step>
      <Step title="3　告知权利义务" :at="c.rightsReadAt">
        <p>{{ rightsText }}</p>
        <div class="pair">
          <button type="button" class="button" :aria-pressed="c.partyConfirmed === true" @click="noteRightsRead(true)">对方已确认</button>
          <button type="button" class="button" :aria-pressed="c.partyConfirmed === false" @click="noteRightsRead(false)">对方不确认</button>
        </div>
        <Entry v-if="c.partyConfirmed === false" label="当时的情况" :value="c.confirmationNote" :save="saverFor('confirmationNote')" :lines="2" />
      </Step>
      <Step title="4　询问是否申请回避" :at="c.withdrawalOfferedAt">
        <div class="pair">
          <button type="button" class="button" :aria-pressed="!!c.withdrawalOfferedAt && !c.withdrawalAsked" @click="noteOffer(false)">不申请</button>
          <button type="button" class="button" :aria-pressed="c.withdrawalAsked" @click="noteOffer(true)">申请回避</button>
        </div>
        <Entry v-if="c.withdrawalAsked" label="申请的理由和处理情况" :value="c.withdrawalNote" :save="saverFor('withdrawalNote')" :lines="2" />
      </Step>
      <button v-if="isUntouched" type="button" class="button" @click="doAll"><Icon name="check" />2 至 4 均已完成，对方确认，无回避申请</button>
      <Step title="5　被检查人">
        <p class="hint">请按营业执照或身份证填写，笔录、责令改正和立案均使用此信息。</p>
        <PartyEntries :party="c" :place="c.place" :save="change => book.write(() => change)" />
        <Capture v-if="c.partyForm && c.partyForm !== 'naturalPerson'" :book="book" medium="photo" word="拍营业执照" subject="被检查人的营业执照"
          proves="当事人的身份和基本情况" />
      </Step>
      <Step title="6　登记现场人员">
        <button v-if="head && head.name !== c.siteContact" type="button" class="button" @click="useHeadAsContact">在场人即{{ head.name }}（{{ head.duty }}）</button>
        <Entry label="现场负责人" :value="c.siteContact" :save="name => book.write(was => contactNamed(name, was, job.known))" />
        <Entry label="职务" :value="c.siteContactDuty" :save="saverFor('siteContactDuty')" />
        <Entry label="身份证件号码" :value="c.siteContactIdentity" :save="saverFor('siteContactIdentity', halfWidth)" />
        <b v-if="isMistyped(c.siteContactIdentity)" class="bad">身份证号码校验不对，请对照证件核对。</b>
        <Entry label="电话" :value="c.siteContactPhone" :save="saverFor('siteContactPhone', halfWidth)" mode="tel" />
        <Entry label="检查地点" :value="c.place" :save="saverFor('place')" />
        <button v-if="c.partyAddress && c.partyAddress !== c.place" type="button" class="plain" @click="useAddressAsPlace">检查地点即{{ c.partyAddress }}</button>
      </Step>
    </div>
    <template #actions>
      <RouterLink v-if="firstQuestion" :to="`/visits/${book.id}/groups/${firstQuestion.id}`" class="button" :class="{ filled: book.followsForm }">
        <template v-if="book.followsForm">按清单查<Icon name="onward" /></template><template v-else>常见违法行为</template>
      </RouterLink>
      <RouterLink v-if="!book.followsForm" :to="`/visits/${book.id}/evidence`" class="button filled">去取证<Icon name="onward" /></RouterLink>
    </template>
  </Screen>
</template>
