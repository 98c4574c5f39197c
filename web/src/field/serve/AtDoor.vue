<script setup lang="ts">
import { useRoute } from 'vue-router'
import { backFromCamera, leavingForCamera } from '../link/camera'
import { glimpseOf } from '../notebook/opens'
import { pack } from '../tasks/pack'
import Entry from '../ui/Entry.vue'
import Icon from '../ui/Icon.vue'
import { Hindrance, useBusy } from '../ui/feedback'
import { base64 } from '../vault/seal'
import { phone } from '../vault/vault'
import { capacities, detailWord, type Serving, type Signing } from './signing'

/** Records who receives the paper, in what capacity and where; for 留置, also why it was refused and who witnessed this. */
const { paper, signing, change } = defineProps<{ paper: Serving, signing: Signing, change: (to: Partial<Signing>) => Promise<void> }>()
const route = useRoute()
const { busy, run } = useBusy()
const capacityList = capacities(paper.form)
const colleagues = (pack.value?.cards ?? []).filter(card => card.personId !== phone.value!.personId)

// The name of the party's own signer is filled in when that capacity is chosen, and cleared when another is chosen.
const chooseCapacity = (capacity: string) => change({
  capacity, ...capacity === capacityList[0] && paper.signer ? { receiver: paper.signer } : paper.signer && signing.receiver === paper.signer ? { receiver: '' }
    : {},
})

const addPhoto = (event: Event) => run(async () => {
  backFromCamera()
  const input = event.target as HTMLInputElement
  const file = input.files?.[0]
  input.value = ''
  if (!file) return
  const thumbnail = await glimpseOf(file, 'photo')
  if (!thumbnail) throw new Hindrance('该格式的照片无法插入回证。请将相机设为 JPEG（兼容）格式后重拍。')
  await change({ photos: [...signing.photos, `data:image/jpeg;base64,${base64(thumbnail)}`] })
})
</script>

<template>
  <div class="pad">
    <h3>{{ signing.left ? '拒收人' : '签收人' }}</h3>
    <div class="chips">
      <button v-for="one in capacityList" :key="one" type="button" class="chip" :aria-pressed="signing.capacity === one"
        @click="chooseCapacity(one)">{{ one }}</button>
    </div>
    <p class="hint">请核对证件。{{ capacityList.includes('同住成年家属') ? '本人不在时，方可交由家属签收。' : '' }}邻居、未成年人和不负责收件的工人不能代收；无人在场时不能留置。</p>
    <Entry label="收件人姓名" :value="signing.receiver" :save="receiver => change({ receiver })" />
    <Entry v-if="detailWord(signing.capacity)" :label="detailWord(signing.capacity)!" :value="signing.detail" :save="detail => change({ detail })" />
    <Entry :label="signing.left ? '送达地点（须为受送达人的住所或经营场所）' : '送达地点'" :value="signing.place" :save="place => change({ place })" />
    <label v-if="!paper.colleague" class="field">
      另一名送达人
      <select :value="signing.colleague" @change="change({ colleague: ($event.target as HTMLSelectElement).value })">
        <option value="">请选择</option>
        <option v-for="card in colleagues" :key="card.personId" :value="card.name">{{ card.name }}</option>
      </select>
    </label>
    <template v-if="signing.left">
      <Entry label="拒收理由" :value="signing.reason" :lines="2" :save="reason => change({ reason })" />
      <h3>见证人和照片至少提供一项</h3>
      <Entry label="见证人姓名" placeholder="村（居）委会或所在单位的代表" :value="signing.witness" :save="witness => change({ witness })" />
      <Entry v-if="signing.witness" label="见证人的单位和职务" :value="signing.witnessOf" :save="witnessOf => change({ witnessOf })" />
      <div v-for="(photo, at) in signing.photos" :key="at" class="line">
        <img :src="photo" alt="送达过程">
        <button type="button" class="plain" @click="change({ photos: signing.photos.filter((_, index) => index !== at) })">移除照片</button>
      </div>
      <label v-if="signing.photos.length < 2" class="button shoot">
        <Icon name="camera" />拍摄文书、门牌和在场人员
        <input type="file" accept="image/*" capture="environment" :disabled="busy" @click="leavingForCamera(route.fullPath)" @cancel="backFromCamera"
          @change="addPhoto">
      </label>
    </template>
    <button type="button" class="plain" @click="change({ left: !signing.left })">{{ signing.left ? '对方同意签收' : '对方拒收，改为留置送达' }}</button>
  </div>
</template>

<style scoped>
img { height: 110px; border-radius: 6px; }
.shoot { position: relative; }
.shoot:focus-within { outline: 3px solid var(--accent); }
.shoot input { position: absolute; width: 1px; height: 1px; opacity: 0; }
</style>
