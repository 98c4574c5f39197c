<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { useRoute } from 'vue-router'
import { download, get } from '@/api/client'
import type { EntityDetails, Schemas } from '@/api/served'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dateText, plainText, shortText } from '@/ui/format'
import SealForm from './SealForm.vue'

type Seal = Schemas['ReadOfficialSealsRow']
const path = `/api/official-seals/${String(useRoute().params.id)}` as const
const { data: condition, reload: lookAgain } = useLoad(() => get(`${path}/condition`))
useLive('official-seals', () => void lookAgain())
const editedSeal = shallowRef<EntityDetails<Seal>>()
const isFormOpen = ref(false)
const joinNames = (people: readonly { name: string }[]) => people.map(one => one.name).join('、')
const looks = { enable: { primary: true, confirm: '启用后，须送达的文书自动申请用印；未盖章的文书不能电子送达。' }, retire: { danger: true } }

const certificateText = (it?: Schemas['CertificateView'] | null) => it && `${it.subject}，${it.trial ? '' : `${it.issuer} 颁发，`}${dateText(it.notAfter)} 到期`

function facts(seal: Seal) {
  const it = condition.value
  const issued = it?.issued
  return [
    ['保管人', joinNames(seal.keepers)], ['用印审批人', joinNames(seal.approvers)],
    ['印章编码', issued?.code], ['印章有效期', issued && `${dateText(issued.notBefore)} 至 ${dateText(issued.notAfter)}`],
    ['制章人', issued?.maker.subject], ['制章人证书', issued && `${issued.maker.issuer} 颁发，序列号 ${issued.maker.serial}`],
    ['OFD 签名密钥', it?.keyName], ['OFD 证书', certificateText(it?.certificate)],
    ['PDF 签名密钥', it?.pdfKeyName], ['PDF 证书', certificateText(it?.pdfCertificate)],
    ['直径', `${seal.millimetres} 毫米`], ['备案情况', seal.registration ?? '未填写'], ['启用时间', seal.enabledAt && shortText(seal.enabledAt)],
  ] as const
}
</script>

<template>
  <WorkflowPage :path="path" topic="official-seals" :title="seal => seal.name" :subtitle="seal => seal.agencyName" :facts="facts" :looks="looks"
    :state="seal => words.OfficialSealState[seal.state]" :own-forms="['change']" @act="(_, file) => { editedSeal = file; isFormOpen = true }">
    <template #default="{ thing, reload }">
      <p v-for="warning in condition?.warnings" :key="warning" class="box-caution gap-above" role="alert">{{ plainText(warning) }}</p>
      <p v-if="condition?.certificate?.trial || condition?.pdfCertificate?.trial" class="box-caution gap-above">当前使用试用（自签名）证书，仅供演练。正式办案前请更换为电子认证机构颁发的证书。</p>
      <p v-if="condition?.issued?.selfMade === false" class="hint origin gap-above">制章人的签名已通过验证。本系统不查询制章人的资格和印章是否已被注销，请凭印章编码向制章单位核对。</p>
      <p v-else-if="condition" class="box-caution gap-above">该印章为自制印章，非制章单位制发。正式办案前请向省、市电子印章系统申领，再由局领导点击“修改”导入。</p>
      <p v-if="condition?.issued && (!thing.name.includes(thing.agencyName) || /财务|合同|发票/.test(thing.name))" class="box-caution gap-above" role="alert">
        该印章名为“{{ thing.name }}”，可能不是{{ thing.agencyName }}的公章。执法文书须加盖本机关的印章，请核对下方图样；如导入有误，请点击“修改”。
      </p>
      <div v-if="condition?.picture" class="in-row-wide gap-above">
        <img :src="`data:image/png;base64,${condition.picture}`" alt="印章图样">
        <template v-if="thing.triedAt">
          <span>{{ shortText(thing.triedAt) }} 试盖成功</span>
          <button type="button" class="as-link" @click="perform(() => download(`${path}/sample`))">下载样张 PDF</button>
          <button type="button" class="as-link" @click="perform(() => download(`${path}/sample`, { ofd: true }))">下载样张 OFD</button>
        </template>
      </div>
      <SealForm v-model:open="isFormOpen" :seal="editedSeal" :issued="!!condition?.issued" @done="reload(); lookAgain()" />
    </template>
  </WorkflowPage>
</template>

<style scoped>
img { width: 160px; }
</style>
